package dev.synod.protocols.pbft;

import dev.synod.protocols.pbft.PbftMessage.Checkpoint;
import dev.synod.protocols.pbft.PbftMessage.NewView;
import dev.synod.protocols.pbft.PbftMessage.PrePrepare;
import dev.synod.protocols.pbft.PbftMessage.Prepare;
import dev.synod.protocols.pbft.PbftMessage.Signed;
import dev.synod.protocols.pbft.PbftMessage.ViewChange;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Verifies certificates: claims of a member that signed messages of others prove. */
final class Certificates {

  private final PbftConfig config;

  Certificates(PbftConfig config) {
    this.config = config;
  }

  /** Whether the signer of a message is its sender. */
  boolean authentic(Signed message) {
    Signature signature = message.signature();
    return signature.verifies() && config.isMember(signature.replica());
  }

  /** Whether clients signed all requests of a batch, and its size is allowed. */
  boolean fromClients(PrePrepare prePrepare) {
    if (prePrepare.requests().size() > config.batchRequests()) {
      return false;
    }
    for (ClientRequest request : prePrepare.requests()) {
      if (!request.signed()) {
        return false;
      }
    }
    return true;
  }

  /**
   * Whether a quorum has signed the same state for this sequence number. Number 0 needs no proof.
   */
  boolean stable(long sequence, List<Checkpoint> proof) {
    if (sequence == 0) {
      return true;
    }
    return isQuorum(proof, 0)
        && proof.stream()
            .allMatch(
                each -> each.sequence() == sequence && each.digest() == proof.getFirst().digest());
  }

  /**
   * Whether the messages come from enough different members for a quorum, together with {@code
   * more} others.
   */
  private boolean isQuorum(List<? extends Signed> messages, int more) {
    BitSet replicas = new BitSet();
    for (Signed message : messages) {
      if (!authentic(message) || replicas.get(message.replica().number())) {
        return false;
      }
      replicas.set(message.replica().number());
    }
    return messages.size() + more >= config.quorum();
  }

  private boolean prepared(PreparedCertificate certificate) {
    PrePrepare prePrepare = certificate.prePrepare();
    for (Prepare prepare : certificate.prepares()) {
      if (!matches(prepare, prePrepare)) {
        return false;
      }
    }
    return fromPrimary(prePrepare) && isQuorum(certificate.prepares(), 1);
  }

  private boolean fromPrimary(PrePrepare prePrepare) {
    return authentic(prePrepare)
        && prePrepare.replica().equals(config.primary(prePrepare.view()))
        && fromClients(prePrepare);
  }

  private static boolean matches(Prepare prepare, PrePrepare prePrepare) {
    return prepare.view() == prePrepare.view()
        && prepare.sequence() == prePrepare.sequence()
        && prepare.digest().equals(prePrepare.digest())
        && !prepare.replica().equals(prePrepare.replica());
  }

  boolean viewChange(ViewChange message) {
    return authentic(message)
        && stable(message.stable(), message.proof())
        && message.prepared().stream()
            .allMatch(certificate ->
                certificate.view() < message.view()
                    && certificate.sequence() > message.stable()
                    && certificate.sequence() <= message.stable() + config.window()
                    && prepared(certificate));
  }

  /** Whether a new view proposes what its view changes require. */
  boolean newView(NewView message) {
    return authentic(message)
        && message.replica().equals(config.primary(message.view()))
        && isQuorum(message.viewChanges(), 0)
        && message.viewChanges().stream()
            .allMatch(each -> each.view() == message.view() && viewChange(each))
        && message
            .prePrepares()
            .equals(prePrepares(message.view(), message.viewChanges(), message.signature()));
  }

  /**
   * The pre-prepares of a new view: for each number between the last stable checkpoint and the
   * highest prepared one, the batch with the certificate of the latest view, or an empty batch.
   */
  static List<PrePrepare> prePrepares(
      long view, List<ViewChange> viewChanges, Signature signature) {
    long lowest = viewChanges.stream().mapToLong(ViewChange::stable).max().orElse(0);
    SortedMap<Long, PreparedCertificate> latest = new TreeMap<>();
    for (ViewChange viewChange : viewChanges) {
      for (PreparedCertificate certificate : viewChange.prepared()) {
        if (certificate.sequence() > lowest) {
          latest.merge(
              certificate.sequence(),
              certificate,
              (one, other) -> other.view() > one.view() ? other : one);
        }
      }
    }
    List<PrePrepare> prePrepares = new ArrayList<>();
    long highest = latest.isEmpty() ? lowest : latest.lastKey();
    for (long sequence = lowest + 1; sequence <= highest; sequence++) {
      PreparedCertificate certificate = latest.get(sequence);
      Digest digest =
          certificate == null ? new Digest(List.of()) : certificate.prePrepare().digest();
      prePrepares.add(new PrePrepare(view, sequence, digest, signature));
    }
    return prePrepares;
  }
}
