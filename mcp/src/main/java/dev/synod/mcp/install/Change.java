package dev.synod.mcp.install;

import java.util.List;

/**
 * What happens to one file.
 *
 * @param path the file, relative to the project
 * @param text the content after the installation
 * @param details lines for the user, without secrets
 */
public record Change(String path, Action action, String text, List<String> details) {

  public enum Action {
    CREATE,
    UPDATE,
    UNCHANGED,
    /** The file differs from what Synod would write, and is the user's. */
    SKIP
  }

  public boolean writes() {
    return action == Action.CREATE || action == Action.UPDATE;
  }
}
