package dev.synod.rehearsal.failover;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A way to improve an observed result.
 *
 * @param changes empty if no setting helps
 * @param effect what the changes achieve, and what they cost
 */
public record Advice(List<Change> changes, String effect) {

  public Advice {
    changes = List.copyOf(changes);
  }

  /**
   * A new value for a setting.
   *
   * @param location where the setting is now; null if it has its default value
   */
  public record Change(String name, String value, @Nullable String location) {}
}
