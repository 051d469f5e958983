package dev.synod.patterns.queue;

import dev.synod.patterns.store.Bytes;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A task to add. The constructor enforces the limits that all stores support.
 *
 * @param queue 1 to 100 letters, digits, dots, underscores, hyphens or slashes
 * @param id 1 to {@link #MAX_ID_BYTES} bytes of UTF-8, without control characters
 * @param key the ordering key, with the same limits as the ID; null if the task is unordered
 * @param payload at most {@link #MAX_PAYLOAD_BYTES} bytes, opaque to the store
 * @param delay the time from the call until the task is due, from zero to {@link #MAX_DELAY}
 */
public record NewTask(
    String queue, String id, @Nullable String key, Bytes payload, Duration delay) {
  /** The maximum length of an ID or a key, in bytes. */
  public static final int MAX_ID_BYTES = 600;

  /** The maximum size of a stored payload: 1 MiB. */
  public static final int MAX_PAYLOAD_BYTES = 1 << 20;

  /** The maximum delay: ten years. */
  public static final Duration MAX_DELAY = Duration.ofDays(3660);

  private static final Pattern QUEUE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._/-]{0,99}");

  public NewTask {
    checkQueue(queue);
    checkText("ID", id);
    if (key != null) {
      checkText("key", key);
    }
    if (payload.size() > MAX_PAYLOAD_BYTES) {
      throw new IllegalArgumentException(
          "task '%s' in queue '%s': the payload has %d bytes, expected at most %d"
              .formatted(id, queue, payload.size(), MAX_PAYLOAD_BYTES));
    }
    if (delay.isNegative() || delay.compareTo(MAX_DELAY) > 0) {
      throw new IllegalArgumentException(
          "task '%s' in queue '%s': the delay is %s, expected 0 to %d days"
              .formatted(id, queue, delay, MAX_DELAY.toDays()));
    }
  }

  /** Throws {@link IllegalArgumentException} if the name is not a valid queue name. */
  public static void checkQueue(String queue) {
    if (!QUEUE.matcher(queue).matches()) {
      throw new IllegalArgumentException(
          "invalid queue name '%s': expected 1 to 100 letters, digits, '.', '_', '-' or '/'"
              .formatted(queue));
    }
  }

  /**
   * Throws {@link IllegalArgumentException} if the text is not a valid ID or key.
   *
   * @param what the role of the text, for the message
   */
  public static void checkText(String what, String text) {
    int bytes = text.getBytes(StandardCharsets.UTF_8).length;
    if (bytes == 0 || bytes > MAX_ID_BYTES) {
      throw new IllegalArgumentException(
          "the task %s has %d bytes, expected 1 to %d".formatted(what, bytes, MAX_ID_BYTES));
    }
    // An unpaired surrogate would be stored as '?', which would make different IDs equal.
    if (text.codePoints()
        .anyMatch(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE)) {
      throw new IllegalArgumentException(
          "the task %s contains a control character or an unpaired surrogate".formatted(what));
    }
  }
}
