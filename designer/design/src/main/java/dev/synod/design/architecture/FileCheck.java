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
    DOCUMENTATION,
    /** A Kubernetes API server accepted the manifests, but no operator ran them. */
    API_SERVER
  }

  /** A sentence for people. */
  public String sentence(String engine) {
    String words =
        switch (checkedBy) {
          case REHEARSAL -> "The templates for these files and commands were tested on %s (%s).";
          case PARSER ->
              "The templates for these statements were checked with a parser or emulator for %s"
                  + " (%s). The commands were checked against the documentation only.";
          case API_SERVER ->
              "The manifest templates for %s were checked with a Kubernetes API server and"
                  + " scheduler (%s), but have not been run. The commands follow the"
                  + " documentation.";
          case DOCUMENTATION ->
              "The templates for these files and commands were checked against the %s"
                  + " documentation (%s), but have not been run.";
        };
    return words.formatted(Formatting.release(engine, version), date);
  }
}
