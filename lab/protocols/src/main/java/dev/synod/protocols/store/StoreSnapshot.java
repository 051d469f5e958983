package dev.synod.protocols.store;

import dev.synod.core.history.Value;
import dev.synod.core.protocol.Response;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The content of a store. Immutable.
 *
 * @param values by key
 * @param sessions the least recently used first
 */
public record StoreSnapshot(SortedMap<String, Value> values, List<SessionState> sessions) {

  /** The content of an empty store. */
  public static final StoreSnapshot EMPTY = new StoreSnapshot(new TreeMap<>(), List.of());

  private static final int BYTES_EACH = 48;

  public StoreSnapshot {
    values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    sessions = List.copyOf(sessions);
  }

  /** The approximate size in bytes. */
  public int bytes() {
    return BYTES_EACH * (1 + values.size() + sessions.size());
  }

  /**
   * A session.
   *
   * @param name its id
   * @param lastUsed the position of its last command
   * @param forgotten answers up to this sequence number are forgotten
   * @param answers the remembered ones, in order
   */
  public record SessionState(long name, long lastUsed, long forgotten, List<Remembered> answers) {
    public SessionState {
      answers = List.copyOf(answers);
    }
  }

  /** A remembered answer. */
  public record Remembered(long sequence, Response.Answered answer) {}
}
