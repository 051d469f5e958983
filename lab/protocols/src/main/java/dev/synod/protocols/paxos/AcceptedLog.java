package dev.synod.protocols.paxos;

import dev.synod.core.protocol.Outbox;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The accepted proposal of each slot after a base, with gaps. Changes are written to the journal in
 * the same step.
 */
final class AcceptedLog {

  private final Outbox outbox;
  private @Nullable Proposal[] proposals = new Proposal[16];

  /** The write that contains each proposal. */
  private long[] writes = new long[16];

  private long base;
  private long last;

  /** The proposals accepted in this step, for invariants. */
  private final List<Proposal> news = new ArrayList<>();

  /** A log that starts with a snapshot and these durable proposals. */
  AcceptedLog(Outbox outbox, long base, List<Proposal> accepted) {
    this.outbox = outbox;
    this.base = base;
    this.last = base;
    for (Proposal proposal : accepted) {
      if (proposal.slot() > base) {
        put(proposal, 0);
      }
    }
  }

  /** The slot before the first in memory. */
  long base() {
    return base;
  }

  /** The last slot with an accepted proposal, or the base. */
  long last() {
    return last;
  }

  /** The accepted proposal of a slot; null if there is none or it is compacted. */
  @Nullable Proposal at(long slot) {
    return slot > base && slot <= last ? proposals[index(slot)] : null;
  }

  private int index(long slot) {
    return (int) (slot - base - 1);
  }

  /** All accepted proposals after a slot, in order. The slot is not before the base. */
  List<Proposal> after(long slot) {
    List<Proposal> accepted = new ArrayList<>((int) Math.max(0, last - slot));
    for (long each = slot + 1; each <= last; each++) {
      Proposal proposal = proposals[index(each)];
      if (proposal != null) {
        accepted.add(proposal);
      }
    }
    return accepted;
  }

  /** Accepts proposals that no promise forbids. Slots that are known to be chosen do not change. */
  void accept(List<Proposal> proposed, long chosen) {
    List<Proposal> missing = proposed;
    for (Proposal proposal : proposed) {
      if (!isNews(proposal, chosen)) {
        missing = proposed.stream().filter(each -> isNews(each, chosen)).toList();
        break;
      }
    }
    if (missing.isEmpty()) {
      return;
    }
    outbox.append(new PaxosRecord.Accepted(missing, chosen));
    for (Proposal proposal : missing) {
      put(proposal, outbox.writes());
    }
    news.addAll(missing);
  }

  private boolean isNews(Proposal proposal, long chosen) {
    Proposal earlier = at(proposal.slot());
    return proposal.slot() > chosen
        && (earlier == null || proposal.ballot().isAbove(earlier.ballot()));
  }

  private void put(Proposal proposal, long write) {
    int index = index(proposal.slot());
    if (index >= proposals.length) {
      int length = Math.max(index + 1, 2 * proposals.length);
      proposals = Arrays.copyOf(proposals, length);
      writes = Arrays.copyOf(writes, length);
    }
    proposals[index] = proposal;
    writes[index] = write;
    last = Math.max(last, proposal.slot());
  }

  /** Removes slots up to this one from memory. A checkpoint compacts the journal. */
  void compactTo(long slot) {
    if (slot <= base) {
      return;
    }
    int size = (int) (last - base);
    int dropped = (int) Math.min(size, slot - base);
    System.arraycopy(proposals, dropped, proposals, 0, size - dropped);
    System.arraycopy(writes, dropped, writes, 0, size - dropped);
    Arrays.fill(proposals, size - dropped, size, null);
    base = slot;
    last = Math.max(last, slot);
  }

  // Observers

  void beginStep() {
    if (!news.isEmpty()) {
      news.clear();
    }
  }

  /** The proposals accepted in this step. */
  List<Proposal> news() {
    return news;
  }

  /**
   * Whether the accepted proposal of a slot survives a crash, given the number of durable writes.
   */
  boolean isDurable(long slot, long flushed) {
    return writes[index(slot)] <= flushed;
  }
}
