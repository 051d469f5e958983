package dev.synod.simulator;

import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.JournalRecord;
import dev.synod.simulator.random.Prng;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The journal of one node, on a disk with explicit syncs.
 *
 * <p>One sync runs at a time. It covers the writes before its start. Requests during a sync share
 * the next one, which starts when the running one ends (group commit).
 *
 * <p>After a crash a prefix of the unsynced writes survives, of any length from none to all. The
 * next record may be torn: its checksum is wrong, so it is dropped with all after it. A checkpoint
 * is renamed into place, and is written completely or not at all. Bit rot is found by the checksum
 * when the journal is next read.
 */
public final class Disk {

  private static final int SOUND = -1;
  private static final int TORN_PER_MILLION = 500_000;

  private final List<JournalRecord> durable = new ArrayList<>();
  private final ArrayDeque<Effect> unsynced = new ArrayDeque<>();
  private long written;
  private long flushed;
  private long covered;
  private boolean syncing;
  private boolean wanted;
  private int rotten = SOUND;

  /** Appends a record. */
  public void append(Effect.Append append) {
    unsynced.add(append);
    written++;
  }

  /** Replaces the journal. */
  public void checkpoint(Effect.Checkpoint checkpoint) {
    unsynced.add(checkpoint);
    written++;
  }

  /** The number of writes since the node started. */
  public long written() {
    return written;
  }

  /** The number of durable writes since the node started. */
  public long flushed() {
    return flushed;
  }

  /**
   * Requests a sync of all writes so far.
   *
   * @return whether a sync starts now; otherwise the next one starts when the running one ends
   */
  public boolean sync() {
    if (syncing) {
      wanted = true;
      return false;
    }
    startSync();
    return true;
  }

  /**
   * The running sync ends, and the writes that it covers are durable.
   *
   * @return whether another sync starts now
   */
  public boolean synced() {
    while (flushed < covered) {
      applyOldest();
      flushed++;
    }
    syncing = false;
    if (wanted) {
      startSync();
      return true;
    }
    return false;
  }

  private void startSync() {
    syncing = true;
    wanted = false;
    covered = written;
  }

  private void applyOldest() {
    Effect write = unsynced.remove();
    if (write instanceof Effect.Append append) {
      durable.add(append.record());
    } else if (write instanceof Effect.Checkpoint checkpoint) {
      durable.clear();
      durable.addAll(checkpoint.records());
      rotten = SOUND;
    }
  }

  /**
   * The machine stops. The disk is ready for the next start of the node, and counts writes from 0.
   *
   * @return the unsynced writes that did not survive
   */
  public Loss crash(Prng random) {
    int surviving = survivors(random, unsynced.size());
    for (int write = 0; write < surviving; write++) {
      applyOldest();
    }
    boolean torn = random.chance(TORN_PER_MILLION) && unsynced.peek() instanceof Effect.Append;
    Loss loss = new Loss(torn ? 1 : 0, unsynced.size() - (torn ? 1 : 0));
    unsynced.clear();
    written = 0;
    flushed = 0;
    covered = 0;
    syncing = false;
    wanted = false;
    return loss;
  }

  /**
   * The unsynced writes that a crash lost. The next start finds none of them.
   *
   * @param torn writes of which a part reached the disk: one at most
   * @param lost writes of which nothing reached the disk
   */
  public record Loss(int torn, int lost) {}

  /**
   * Losing none and losing all find most bugs, so together they are as likely as all other cases.
   */
  private static int survivors(Prng random, int writes) {
    long fate = random.between(0, 3);
    long some = random.between(0, writes);
    return fate == 0 ? 0 : fate == 1 ? writes : (int) some;
  }

  /** Corrupts a durable record, if there is one. */
  public void rot(Prng random) {
    long place = random.nextLong();
    if (!durable.isEmpty()) {
      rotten = (int) Math.floorMod(place, (long) durable.size());
    }
  }

  /** Whether the journal has a record whose checksum is wrong. */
  public boolean rotten() {
    return rotten != SOUND;
  }

  /** The durable records, in the order in which they were appended. */
  public List<JournalRecord> journal() {
    return List.copyOf(durable);
  }
}
