package dev.synod.protocols.pbft;

import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import dev.synod.core.protocol.Message;
import dev.synod.core.protocol.NodeId;
import dev.synod.protocols.pbft.PbftMessage.Checkpoint;
import dev.synod.protocols.pbft.PbftMessage.Commit;
import dev.synod.protocols.pbft.PbftMessage.NewView;
import dev.synod.protocols.pbft.PbftMessage.PrePrepare;
import dev.synod.protocols.pbft.PbftMessage.Prepare;
import dev.synod.protocols.pbft.PbftMessage.Relay;
import dev.synod.protocols.pbft.PbftMessage.State;
import dev.synod.protocols.pbft.PbftMessage.Status;
import dev.synod.protocols.pbft.PbftMessage.ViewChange;
import dev.synod.protocols.store.Command;
import dev.synod.protocols.store.StoreSnapshot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Messages of a Byzantine member in which every signature verifies, but which break another rule:
 * the signer has no such role, or a proof does not prove the claim. An honest member rejects each.
 *
 * @param own the liar's signature
 * @param chance a random number that chooses the rule
 */
record FalseClaims(PbftConfig config, Signature own, long chance) {

  private static final Digest EMPTY = new Digest(List.of());

  /** Most messages of the normal case have no false claim, which saves time. */
  private static final int ONE_OF = 4;

  /** A false claim to send beside this message; null if there is none. */
  @Nullable Message beside(PbftMessage honest) {
    if (choice(0, ONE_OF) != 0 && !(honest instanceof ViewChange || honest instanceof NewView)) {
      return null;
    }
    return switch (honest) {
      case PrePrepare it -> beyondLimits(it);
      case Prepare it ->
          choice(1, 2) == 0
              ? new PrePrepare(it.view(), it.sequence() + 1, EMPTY, own)
              : new Prepare(it.view(), it.sequence(), it.digest(), stranger());
      case Commit it -> new Commit(it.view(), it.sequence(), it.digest(), stranger());
      case Checkpoint it -> new Checkpoint(it.sequence(), it.digest(), stranger());
      case ViewChange it -> choice(1, 2) == 0 ? unprovenCheckpoint(it) : unprovenBatches(it);
      case NewView it -> unprovenView(it);
      case State it -> emptyState(it.proof(), 0);
      case Status it -> unasked(it);
      case Relay it -> null;
      case PbftMessage.Fetch it -> null;
    };
  }

  /** The n-th of several independent choices. */
  private int choice(int number, int among) {
    return (int) ((chance >>> (8 + 8 * number)) & 0xff) % among;
  }

  /** Anybody can make a key. */
  private Signature stranger() {
    int last = config.members().stream().mapToInt(NodeId::number).max().orElseThrow();
    return Signature.of(new NodeId(last + 1 + choice(2, 4)));
  }

  private PrePrepare beyondLimits(PrePrepare honest) {
    if (choice(1, 2) == 0 || honest.requests().isEmpty()) {
      return new PrePrepare(honest.view(), honest.sequence() + 4L * config.window(), EMPTY, own);
    }
    List<ClientRequest> tooMany =
        Collections.nCopies(config.batchRequests() + 1, honest.requests().getFirst());
    return new PrePrepare(honest.view(), honest.sequence(), new Digest(tooMany), own);
  }

  private Message unasked(Status honest) {
    int later = config.checkpointInterval();
    return switch (choice(1, 3)) {
      case 0 -> emptyState(honest.proof(), later);
      case 1 ->
          new Status(honest.view(), honest.executed(), true, falseProof(honest.proof(), later, 1));
      default -> {
        Command write = new Command.Operate(0, 1, 0, new Operation.Write("k0", Value.FALSE));
        yield new Relay(List.of(new ClientRequest(-1, write, false)));
      }
    };
  }

  private State emptyState(List<Checkpoint> proof, int later) {
    PbftSnapshot empty = new PbftSnapshot(sequence(proof) + later, StoreSnapshot.EMPTY, List.of());
    return new State(falseProof(proof, later, new Service(empty, config).digest()), empty);
  }

  private static long sequence(List<Checkpoint> proof) {
    return proof.isEmpty() ? 0 : proof.getFirst().sequence();
  }

  /** The liar's own checkpoint alone, or with those of a real proof, which differ from it. */
  private List<Checkpoint> falseProof(List<Checkpoint> real, int later, long digest) {
    List<Checkpoint> proof = new ArrayList<>();
    proof.add(new Checkpoint(sequence(real) + later, digest, own));
    if (choice(2, 2) == 0) {
      real.stream().filter(each -> !each.signature().equals(own)).forEach(proof::add);
    }
    return proof;
  }

  private ViewChange unprovenCheckpoint(ViewChange honest) {
    int later = choice(4, 2) * config.window();
    List<Checkpoint> proof =
        choice(3, 2) == 0 ? honest.proof() : falseProof(honest.proof(), later, 1);
    return new ViewChange(honest.view(), honest.stable() + later, proof, List.of(), own);
  }

  /** Certificates of other batches or views, with the real prepares or with none. */
  private ViewChange unprovenBatches(ViewChange honest) {
    long led = honest.view() - 1;
    while (led > 0 && !config.primary(led).equals(own.replica())) {
      led--;
    }
    List<PreparedCertificate> claimed = new ArrayList<>();
    for (PreparedCertificate real : honest.prepared()) {
      long view = choice(2, 3) == 0 ? real.view() : led;
      Digest digest = choice(3, 2) == 0 ? real.prePrepare().digest() : EMPTY;
      claimed.add(
          new PreparedCertificate(
              new PrePrepare(view, real.sequence(), digest, own),
              choice(4, 2) == 0 ? real.prepares() : List.of()));
    }
    return new ViewChange(honest.view(), honest.stable(), honest.proof(), claimed, own);
  }

  /**
   * The view with too few view changes or with a false one, or a later view with the view changes
   * of this one. An honest member also passes on the new views of other primaries.
   */
  private NewView unprovenView(NewView honest) {
    List<ViewChange> proof = new ArrayList<>(honest.viewChanges());
    long view = honest.view();
    switch (choice(1, 4)) {
      case 0 -> proof.subList(config.quorum() - 1, proof.size()).clear();
      case 1 ->
          proof.replaceAll(each -> each.signature().equals(own) ? unprovenBatches(each) : each);
      case 2 -> view += config.members().size();
      default -> {} // false unless the liar is the primary
    }
    return new NewView(view, proof, Certificates.prePrepares(view, proof, own), own);
  }
}
