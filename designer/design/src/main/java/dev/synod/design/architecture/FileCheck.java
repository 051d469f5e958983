package dev.synod.design.architecture;

/**
 * How the files and commands for a configuration of an engine were checked.
 *
 * @param version the engine's release with which they were
 * @param date the day, as in 2026-12-31
 */
public record FileCheck(CheckedBy checkedBy, String version, String date) {

  /** The strongest check. */
  public enum CheckedBy {
    /** They ran on the engine, and machines were lost and replaced. */
    REHEARSAL,
    /** The engine's parser or an emulator took them. */
    PARSER,
    /** They were compared with the engine's documents. */
    DOCUMENTATION
  }

  /** A sentence for people. */
  public String sentence(String engine) {
    String words =
        switch (checkedBy) {
          case REHEARSAL -> "Files and commands like these were rehearsed with %s %s on %s.";
          case PARSER ->
              "Statements like these were parsed or emulated for %s %s on %s; the commands were"
                  + " only compared with its documents.";
          case DOCUMENTATION ->
              "Files and commands like these were compared with the documents of %s %s on %s, and"
                  + " not run.";
        };
    return words.formatted(engine, version, date);
  }
}
