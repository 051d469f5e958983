package dev.synod.protocols.pbft;

import dev.synod.core.protocol.JournalRecord;
import dev.synod.core.protocol.NodeId;
import dev.synod.protocols.pbft.PbftMessage.Checkpoint;
import dev.synod.protocols.pbft.PbftMessage.Fetch;
import dev.synod.protocols.pbft.PbftMessage.State;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Checkpoints, garbage collection (section 4.3), and state transfer to members that are too far
 * behind.
 */
final class Checkpoints {

  private final PbftState replica;

  /** The stored states: of the last stable checkpoint, and of later ones. */
  private final NavigableMap<Long, Saved> saved = new TreeMap<>();

  /** The checkpoints of other members, by sequence number and member. */
  private final NavigableMap<Long, SortedMap<NodeId, Checkpoint>> claimed = new TreeMap<>();

  /** Proves that the last stable checkpoint is stable. */
  private List<Checkpoint> proof = List.of();

  /** Proves a stable checkpoint that this member has not reached; empty if there is none. */
  private List<Checkpoint> ahead = List.of();

  /** The last key of {@link #saved}, which the invariants read after each step. */
  private long latest;

  private int asked;

  Checkpoints(PbftState replica) {
    this.replica = replica;
    saved.put(0L, new Saved(PbftSnapshot.EMPTY, replica.service.digest()));
  }

  private record Saved(PbftSnapshot snapshot, long digest) {}

  /** The proof of the last stable checkpoint. */
  List<Checkpoint> proof() {
    return proof;
  }

  /** The digest of the latest stored state. */
  long latestDigest() {
    return saved.lastEntry().getValue().digest();
  }

  /** The sequence number of the latest stored state. */
  long latest() {
    return latest;
  }

  /** Takes a checkpoint of the current state. */
  void take() {
    PbftSnapshot snapshot = replica.service.snapshot(replica.executed);
    save(snapshot);
    replica.outbox.announce(PbftMilestone.CHECKPOINT_TAKEN);
    replica.outbox.append(new PbftRecord.Saved(snapshot));
    replica.multicast(claim(saved.lastEntry().getValue()));
  }

  private void save(PbftSnapshot current) {
    latest = current.sequence();
    saved.put(latest, new Saved(current, replica.service.digest()));
  }

  private Checkpoint claim(Saved state) {
    return new Checkpoint(state.snapshot().sequence(), state.digest(), replica.signature());
  }

  void on(Checkpoint message) {
    if (!replica.inWindow(message.sequence())) {
      return;
    }
    SortedMap<NodeId, Checkpoint> claims =
        claimed.computeIfAbsent(message.sequence(), any -> new TreeMap<>());
    claims.put(message.replica(), message);
    List<Checkpoint> equal =
        claims.values().stream().filter(claim -> claim.digest() == message.digest()).toList();
    if (equal.size() >= replica.config.quorum()) {
      proven(equal);
    }
  }

  /** Learns of a stable checkpoint from another member's proof. */
  void learn(long sequence, List<Checkpoint> shown) {
    if (sequence > replica.stable && replica.certificates.stable(sequence, shown)) {
      proven(shown);
    }
  }

  private void proven(List<Checkpoint> quorum) {
    if (sequence(quorum) > sequence(ahead)) {
      ahead = quorum;
    }
    reach(quorum);
  }

  private static long sequence(List<Checkpoint> proof) {
    return proof.isEmpty() ? 0 : proof.getFirst().sequence();
  }

  /** Moves the low watermark to the latest proven checkpoint, once this member has its state. */
  void catchUp() {
    reach(ahead);
  }

  private void reach(List<Checkpoint> quorum) {
    long sequence = sequence(quorum);
    Saved own = sequence > replica.stable ? saved.get(sequence) : null;
    if (own != null && own.digest() == quorum.getFirst().digest()) {
      stabilize(quorum);
    }
  }

  private void stabilize(List<Checkpoint> quorum) {
    proof = quorum;
    replica.stable = sequence(quorum);
    replica.log.discardUpTo(replica.stable);
    claimed.headMap(replica.stable, true).clear();
    saved.headMap(replica.stable, false).clear();
    replica.outbox.announce(PbftMilestone.CHECKPOINT_STABLE);
    replica.outbox.checkpoint(journal());
  }

  /** All records that this member still needs. */
  private List<JournalRecord> journal() {
    List<JournalRecord> journal = new ArrayList<>();
    saved.values().forEach(each -> journal.add(new PbftRecord.Saved(each.snapshot())));
    journal.add(new PbftRecord.Stable(proof));
    if (replica.view > replica.config.firstView()) {
      journal.add(new PbftRecord.View(replica.view, replica.begun));
    }
    for (Slot slot : replica.log.all()) {
      if (slot.prepared != null) {
        journal.add(new PbftRecord.Certified(slot.prepared));
      }
      if (slot.accepted != null && slot.accepted.view() == replica.view) {
        journal.add(new PbftRecord.Accepted(slot.accepted));
      }
    }
    return journal;
  }

  /** Repeats the checkpoints that are not stable. */
  void repeat() {
    if (latest > replica.stable) {
      saved.tailMap(replica.stable, false).values().forEach(it -> replica.multicast(claim(it)));
    }
  }

  /**
   * Requests a state that this member lacks. Any stable state beyond its own helps: the other
   * signers may not know that the proven one is stable.
   */
  void fetch() {
    if (sequence(ahead) > replica.executed) {
      NodeId holder = ahead.get(asked++ % ahead.size()).replica();
      replica.outbox.send(holder, new Fetch(replica.executed));
    }
  }

  void on(NodeId from, Fetch message) {
    if (replica.stable > message.executed()) {
      replica.outbox.send(from, new State(proof, saved.firstEntry().getValue().snapshot()));
    }
  }

  /** Installs a proven state, if it is newer than this member's. */
  boolean on(State message) {
    PbftSnapshot snapshot = message.snapshot();
    if (snapshot.sequence() <= replica.executed
        || !replica.certificates.stable(snapshot.sequence(), message.proof())) {
      return false;
    }
    Service service = new Service(snapshot, replica.config);
    if (service.digest() != message.proof().getFirst().digest()) {
      return false;
    }
    replica.service = service;
    replica.executed = snapshot.sequence();
    save(snapshot);
    replica.outbox.announce(PbftMilestone.STATE_TRANSFERRED);
    stabilize(message.proof());
    return true;
  }

  /** Restores a state from the journal. */
  void restore(PbftSnapshot snapshot) {
    replica.service = new Service(snapshot, replica.config);
    replica.executed = snapshot.sequence();
    save(snapshot);
  }

  /** Restores the stable checkpoint from the journal. */
  void restore(List<Checkpoint> stableProof) {
    proof = stableProof;
    replica.stable = sequence(stableProof);
    saved.headMap(replica.stable, false).clear();
  }
}
