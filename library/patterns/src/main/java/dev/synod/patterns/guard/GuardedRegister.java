package dev.synod.patterns.guard;

import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.observation.Event;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.Mutation;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.StoreException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/**
 * A small value in a coordination store that is guarded by fencing tokens. A write is rejected if
 * its token is lower than that of an earlier write. The value and the token are stored in one entry
 * and updated by compare-and-set, so the register is safe for concurrent use by multiple threads
 * and processes.
 *
 * <p>A write takes two round trips, plus two for each conflicting write. The maximum value size is
 * eight bytes less than the store's limit. If the register is not written for the retention period,
 * cleanup may delete both the value and the token.
 */
public final class GuardedRegister {

  private static final int FENCE_BYTES = Long.BYTES;

  private final Leases leases;
  private final String name;
  private final String key;
  private final Duration kept;

  /**
   * Creates a register.
   *
   * @param leases provides access to the store
   * @param name the name to use in messages and events
   * @param key the store key, which must not be used for anything else
   * @param kept how long to retain the value after a write; must be within the store's lease limits
   */
  public GuardedRegister(Leases leases, String name, String key, Duration kept) {
    this.leases = leases;
    this.name = name;
    this.key = key;
    this.kept = kept;
  }

  /**
   * The content of a register.
   *
   * @param fence the highest token that the register has accepted
   * @param value the stored value
   */
  public record Content(FenceState fence, Bytes value) {
    static final Content NONE = new Content(FenceState.NONE, Bytes.EMPTY);

    private static Content of(String key, Entry entry) {
      byte[] bytes = entry.value().toArray();
      if (bytes.length < FENCE_BYTES) {
        throw new IllegalStateException(
            "entry '%s' is not a guarded register: found %d bytes, expected at least 8"
                .formatted(key, bytes.length));
      }
      return new Content(
          new FenceState(ByteBuffer.wrap(bytes).getLong()),
          Bytes.of(Arrays.copyOfRange(bytes, FENCE_BYTES, bytes.length)));
    }

    private Bytes encoded() {
      return Bytes.of(
          ByteBuffer.allocate(FENCE_BYTES + value.size())
              .putLong(fence.greatest())
              .put(value.toArray())
              .array());
    }
  }

  /**
   * Reads the register, in one round trip. The writer of the value may have since lost its lock.
   *
   * @throws StoreException if the store does not respond in time
   * @throws InterruptedException if the thread is interrupted between retries
   */
  public Content read() throws InterruptedException {
    return content(leases.read(key, leases.deadline()));
  }

  private Content content(Optional<Entry> entry) {
    return entry
        .filter(found -> !found.released())
        .map(found -> Content.of(key, found))
        .orElse(Content.NONE);
  }

  /**
   * Writes a value if the token is not stale.
   *
   * @param token the fencing token; must be positive
   * @throws StaleTokenException if the register has a higher token. If this write had to be
   *     retried, it may have taken effect before the higher token was recorded.
   * @throws StoreException if the outcome of the write is unknown
   * @throws InterruptedException if the thread is interrupted between retries; the outcome is
   *     unknown
   */
  public void write(long token, Bytes value) throws InterruptedException {
    replace(token, Optional.of(value));
  }

  /**
   * Records a token without changing the value, so that lower tokens are rejected from now on.
   *
   * @param token the fencing token; must be positive
   * @throws StaleTokenException if the register has a higher token
   * @throws StoreException if the outcome is unknown
   * @throws InterruptedException if the thread is interrupted between retries
   */
  public void raise(long token) throws InterruptedException {
    replace(token, Optional.empty());
  }

  private void replace(long token, Optional<Bytes> value) throws InterruptedException {
    FenceState.checkToken(token);
    long deadline = leases.deadline();
    while (true) {
      Optional<Entry> current = leases.read(key, deadline);
      Content content = content(current);
      checkFence(content.fence(), token);
      if (value.isEmpty() && content.fence().greatest() == token) {
        return;
      }
      Content next = new Content(new FenceState(token), value.orElse(content.value()));
      switch (replaced(operation(current, next), deadline)) {
        case DONE -> {
          return;
        }
        case ANOTHER_WAS_FASTER -> {}
        case DONE_AND_OVERWRITTEN_OR_NOT -> {
          if (value.isPresent()) {
            checkFence(read().fence(), token);
            throw new StoreException(
                ("'%s': the outcome of the write is unknown, and another client has"
                        + " written since")
                    .formatted(key),
                true,
                null);
          }
        }
      }
    }
  }

  private void checkFence(FenceState fence, long token) {
    if (!fence.admits(token)) {
      leases.observer().happened(new Event.StaleTokenRefused(name, token));
      throw new StaleTokenException(name, token, fence.greatest());
    }
  }

  private Operation operation(Optional<Entry> current, Content next) {
    return new Operation(
        key,
        leases.nonce(),
        new Guard.Revision(current.map(Entry::revision).orElse(0L)),
        new Mutation.Put(next.encoded(), kept, kept));
  }

  private enum Replaced {
    DONE,
    ANOTHER_WAS_FASTER,

    /**
     * An earlier attempt with an unknown outcome may have written the value, so do not write it
     * again.
     */
    DONE_AND_OVERWRITTEN_OR_NOT
  }

  private Replaced replaced(Operation operation, long deadline) throws InterruptedException {
    Result result = leases.applyOnce(operation);
    boolean uncertain = result instanceof Result.Unknown;
    if (result instanceof Result.Unknown(String reason)) {
      leases.observer().happened(new Event.StoreUncertain(key, reason));
      result = leases.apply(operation, deadline);
    }
    return switch (result) {
      case Result.Applied applied -> Replaced.DONE;
      case Result.Refused refused ->
          uncertain ? Replaced.DONE_AND_OVERWRITTEN_OR_NOT : Replaced.ANOTHER_WAS_FASTER;
      case Result.Unknown(String reason) ->
          throw new StoreException(
              "'%s': the store did not respond in time: %s".formatted(key, reason), true, null);
    };
  }
}
