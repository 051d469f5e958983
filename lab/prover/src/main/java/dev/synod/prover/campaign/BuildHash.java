package dev.synod.prover.campaign;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * Identifies the program by a hash of all sources that results depend on. Results of different
 * programs are not comparable.
 */
public final class BuildHash {

  /** The hash of a program that was built without one. Its results cannot be reused. */
  public static final String UNKNOWN = "unknown";

  /** The SHA-256 of this program's sources, or {@link #UNKNOWN}. */
  public static final String IDENTITY = read();

  private BuildHash() {}

  private static String read() {
    try (InputStream in = BuildHash.class.getResourceAsStream("build.txt")) {
      return in == null ? UNKNOWN : new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  /** Whether results of a build are results of this program. */
  public static boolean isThis(String build) {
    return build.equals(IDENTITY) && !build.equals(UNKNOWN);
  }
}
