package dev.synod.junit.hunt.result;

import dev.synod.core.api.Internal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The operations whose trials a recheck makes. The command passes them to the JVMs of a hunt in the
 * directory of the results.
 *
 * @param operations empty for a whole hunt
 */
@Internal
public record Focus(List<String> operations) {

  /** The focus of a whole hunt. */
  public static final Focus ALL = new Focus(List.of());

  private static final String FILE = "focus.txt";

  /** Reads the focus of a hunt. */
  public static Focus read(Path results) {
    try {
      return new Focus(Files.readAllLines(results.resolve(FILE)));
    } catch (IOException missing) {
      return ALL;
    }
  }

  /** Writes the focus of a hunt. */
  public void write(Path results) throws IOException {
    Files.write(results.resolve(FILE), operations);
  }

  /** Returns whether a trial calls any of the operations. */
  public boolean includes(Trial trial) {
    return trial.operations().stream().anyMatch(this::includes);
  }

  /** Returns whether the trials of an operation are made. */
  public boolean includes(String operation) {
    return operations.isEmpty() || operations.contains(operation);
  }
}
