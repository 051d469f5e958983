package dev.synod.checker.register;

import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Operations that violate a model in every history that contains them.
 *
 * @param explanation a description of the violation
 * @param operations the operations, with the writer of every read
 * @param impossible the operation with the impossible result
 */
// An array for speed; it is neither compared nor changed.
@SuppressWarnings("ArrayRecordComponent")
public record ViolationPattern(String explanation, int[] operations, int impossible) {

  /**
   * A read of a value that was never written, which violates every model; null if there is none.
   */
  public static @Nullable ViolationPattern ofNobody(RegisterHistory history) {
    for (int read = 0; read < history.size(); read++) {
      if (history.writer(read) == RegisterHistory.NOBODY) {
        return new ViolationPattern(
            "ThinAirRead: " + history.call(read) + " returned a value that was never written.",
            new int[] {read},
            read);
      }
    }
    return null;
  }

  /** The pattern of operations and the writers of those that read. */
  static ViolationPattern withWriters(
      String explanation, RegisterHistory history, int impossible, int... operations) {
    return new ViolationPattern(
        explanation, history.withWriters(IntStream.of(operations)), impossible);
  }
}
