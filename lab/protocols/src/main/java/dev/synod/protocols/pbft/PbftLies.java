package dev.synod.protocols.pbft;

import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import dev.synod.core.protocol.Event;
import dev.synod.core.protocol.Lies;
import dev.synod.core.protocol.Message;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Request;
import dev.synod.protocols.pbft.PbftMessage.Checkpoint;
import dev.synod.protocols.pbft.PbftMessage.Commit;
import dev.synod.protocols.pbft.PbftMessage.NewView;
import dev.synod.protocols.pbft.PbftMessage.PrePrepare;
import dev.synod.protocols.pbft.PbftMessage.Prepare;
import dev.synod.protocols.pbft.PbftMessage.State;
import dev.synod.protocols.pbft.PbftMessage.ViewChange;
import dev.synod.protocols.store.Command;
import dev.synod.protocols.store.StoreSnapshot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages of Byzantine members. They sign anything in their own name, but cannot sign for
 * other members or clients: a forged message has a {@link Signature} that does not verify, and a
 * made-up request has no client's signature.
 *
 * <p>Byzantine members collude: they tell half of the members, a different half for each sequence
 * number, that the batch is empty. If there are too many Byzantine members, two batches get a
 * quorum each.
 */
record PbftLies(PbftConfig config, int tolerated) implements Lies {

  private static final Digest EMPTY = new Digest(List.of());

  /** Whether a member gets the empty batch for a sequence number. */
  private static boolean getsOtherBatch(NodeId to, long sequence) {
    return (((sequence * 0x9E3779B97F4A7C15L) >>> (to.number() + 8)) & 1) == 1;
  }

  private static Digest told(NodeId to, long sequence, Digest digest) {
    return getsOtherBatch(to, sequence) ? EMPTY : digest;
  }

  @Override
  public List<Message> equivocate(NodeId self, NodeId to, Message honest, long chance) {
    Message claim =
        new FalseClaims(config, Signature.of(self), chance).beside((PbftMessage) honest);
    List<Message> instead = instead(self, to, honest, chance);
    if (claim == null) {
      return instead;
    }
    // Receivers keep a member's last view change, and its first message of other kinds.
    List<Message> all = new ArrayList<>(instead);
    all.add(claim instanceof ViewChange ? all.size() : 0, claim);
    return all;
  }

  private List<Message> instead(NodeId self, NodeId to, Message honest, long chance) {
    return switch ((PbftMessage) honest) {
      case PrePrepare it -> {
        Digest digest = told(to, it.sequence(), it.digest());
        yield List.of(
            new PrePrepare(it.view(), it.sequence(), digest, it.signature()),
            new Prepare(it.view(), it.sequence(), digest, it.signature()));
      }
      case Prepare it -> {
        Digest digest = told(to, it.sequence(), it.digest());
        yield List.of(new Prepare(it.view(), it.sequence(), digest, it.signature()));
      }
      case Commit it -> {
        Digest digest = told(to, it.sequence(), it.digest());
        yield List.of(new Commit(it.view(), it.sequence(), digest, it.signature()));
      }
      case Checkpoint it ->
          List.of(
              getsOtherBatch(to, it.sequence())
                  ? new Checkpoint(it.sequence(), it.digest() + 1, it.signature())
                  : it);
      case ViewChange it -> List.of(concealing(it, chance));
      case NewView it -> List.of(other(it, chance));
      case State it -> List.of(emptied(it));
      case PbftMessage.Relay it -> List.of(it);
      case PbftMessage.Status it -> List.of(it, unasked(self, it));
      case PbftMessage.Fetch it -> List.of(it);
    };
  }

  /** Conceals all prepared certificates, or also the checkpoint. */
  private static ViewChange concealing(ViewChange honest, long chance) {
    return switch ((int) (chance & 3)) {
      case 0 -> honest;
      case 1 -> new ViewChange(honest.view(), 0, List.of(), List.of(), honest.signature());
      default ->
          new ViewChange(
              honest.view(), honest.stable(), honest.proof(), List.of(), honest.signature());
    };
  }

  /** Leaves the view without a reason, again and again. */
  private static ViewChange unasked(NodeId self, PbftMessage.Status honest) {
    long stable = honest.proof().isEmpty() ? 0 : honest.proof().getFirst().sequence();
    return new ViewChange(honest.view() + 1, stable, honest.proof(), List.of(), Signature.of(self));
  }

  /** Starts the view with empty batches, with other requests, or as a quorum by itself. */
  private NewView other(NewView honest, long chance) {
    if (chance >>> 62 == 0) {
      ViewChange own = new ViewChange(honest.view(), 0, List.of(), List.of(), honest.signature());
      List<ViewChange> copies = Collections.nCopies(config.quorum(), own);
      return new NewView(honest.view(), copies, List.of(), honest.signature());
    }
    if ((chance & 1) == 0) {
      List<PrePrepare> empty = new ArrayList<>();
      for (PrePrepare each : honest.prePrepares()) {
        empty.add(new PrePrepare(each.view(), each.sequence(), EMPTY, each.signature()));
      }
      return new NewView(honest.view(), honest.viewChanges(), empty, honest.signature());
    }
    List<ViewChange> some = new ArrayList<>(honest.viewChanges());
    if (some.size() > config.quorum()) {
      some.remove((int) Long.remainderUnsigned(chance >>> 1, some.size()));
    }
    return new NewView(
        honest.view(),
        some,
        Certificates.prePrepares(honest.view(), some, honest.signature()),
        honest.signature());
  }

  private static State emptied(State honest) {
    PbftSnapshot snapshot = honest.snapshot();
    return new State(
        honest.proof(),
        new PbftSnapshot(snapshot.sequence(), StoreSnapshot.EMPTY, snapshot.opened()));
  }

  @Override
  public List<Message> forge(NodeId self, NodeId to, Message honest, long chance) {
    int victim = (int) Long.remainderUnsigned(chance, config.members().size());
    Signature forged = new Signature(config.members().get(victim), self);
    return switch ((PbftMessage) honest) {
      case PrePrepare it ->
          it.sequence() % 4 == 1 ? List.of(it, repeated(it)) : List.of(withMadeUpRequest(it));
      case Prepare it -> List.of(it, new Prepare(it.view(), it.sequence(), it.digest(), forged));
      case Commit it -> List.of(it, new Commit(it.view(), it.sequence(), it.digest(), forged));
      case Checkpoint it -> List.of(it, new Checkpoint(it.sequence(), it.digest(), forged));
      case ViewChange it ->
          List.of(
              withMadeUpCertificates(it, forged),
              new ViewChange(it.view(), it.stable(), it.proof(), it.prepared(), forged));
      case NewView it -> List.of(it);
      case State it -> List.of(it);
      case PbftMessage.Relay it -> List.of(it);
      case PbftMessage.Status it -> List.of(it);
      case PbftMessage.Fetch it -> List.of(it);
    };
  }

  /** Ignores writes. Reads go on, so clients that write can tell, and others cannot. */
  @Override
  public @Nullable Event neglect(Event received) {
    return switch (received) {
      case Event.Requested(long ticket, Request.Operate it) when isWrite(it.operation()) -> null;
      case Event.Received(NodeId from, PbftMessage.Relay(List<ClientRequest> requests)) ->
          new Event.Received(
              from,
              new PbftMessage.Relay(
                  requests.stream()
                      .filter(each ->
                          !(each.command() instanceof Command.Operate it
                              && isWrite(it.operation())))
                      .toList()));
      default -> received;
    };
  }

  private static boolean isWrite(Operation operation) {
    return !(operation instanceof Operation.Read);
  }

  /** Claims that empty batches were prepared in the last view, with forged signatures. */
  private ViewChange withMadeUpCertificates(ViewChange honest, Signature forged) {
    long view = honest.view() - 1;
    List<PreparedCertificate> made = new ArrayList<>();
    for (PreparedCertificate each : honest.prepared()) {
      List<Prepare> prepares = new ArrayList<>();
      for (NodeId member : config.members()) {
        if (!member.equals(config.primary(view))) {
          Signature signature = new Signature(member, forged.signer());
          prepares.add(new Prepare(view, each.sequence(), EMPTY, signature));
        }
      }
      Signature primary = new Signature(config.primary(view), forged.signer());
      made.add(
          new PreparedCertificate(new PrePrepare(view, each.sequence(), EMPTY, primary), prepares));
    }
    return new ViewChange(honest.view(), honest.stable(), honest.proof(), made, honest.signature());
  }

  /** Orders a batch again at the next number, as if its clients had asked twice. */
  private static PrePrepare repeated(PrePrepare honest) {
    return new PrePrepare(
        honest.view(), honest.sequence() + 1, honest.digest(), honest.signature());
  }

  /** Adds a write that the client did not request, at some sequence numbers. */
  private static PrePrepare withMadeUpRequest(PrePrepare honest) {
    List<ClientRequest> requests = new ArrayList<>(honest.requests());
    if (requests.isEmpty()
        || honest.sequence() % 4 != 0
        || !(requests.getLast().command() instanceof Command.Operate it)) {
      return honest;
    }
    Operation made = new Operation.Write("k0", Value.FALSE);
    requests.set(
        requests.size() - 1,
        new ClientRequest(
            requests.getLast().ticket(),
            new Command.Operate(it.session(), it.sequence(), it.acknowledged(), made),
            false));
    return new PrePrepare(
        honest.view(), honest.sequence(), new Digest(requests), honest.signature());
  }
}
