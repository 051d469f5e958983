package dev.synod.patterns.commit;

import dev.synod.patterns.commit.CommitException.Outcome;
import dev.synod.patterns.commit.DecisionRecord.Member;
import dev.synod.patterns.framework.FrameworkTransactions.Enlistment;
import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.host.Host;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.work.UnitOfWork;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An active distributed transaction. This class is not thread-safe. */
public final class Transaction {

  private static final int MOST_PARTICIPANTS = 100;

  private static final Duration LOOK = Duration.ofMinutes(1);

  private final TransactionId id;
  private final Host host;
  private final long began;
  private final List<Joined<?>> all = new ArrayList<>();
  private boolean ended;
  private Enlistment framework = new Enlistment() {};

  /** A participant, its part, and the result of the last request to it. */
  private static final class Joined<R> {
    private final Participant<R> participant;
    private final Branch<R> branch;
    private @Nullable Vote vote;
    private boolean against;
    private boolean confirmed;
    private @Nullable Throwable failure;

    Joined(Participant<R> participant, Branch<R> branch) {
      this.participant = participant;
      this.branch = branch;
    }

    void prepare() {
      vote = branch.prepare();
    }

    /**
     * Ends the part. If another process has already ended it, that may have been an operator,
     * against the decision. If the participant cannot report how the part ended, the end counts as
     * unconfirmed, since its standby may also lack it.
     */
    void end(Decision decision) {
      confirmed = branch.end(decision);
      if (!confirmed && vote instanceof Vote.Prepared(String receipt)) {
        Optional<Decision> outcome = participant.outcome(receipt);
        confirmed = outcome.isPresent();
        against = outcome.filter(found -> found != decision).isPresent();
      }
    }

    void attempt(Consumer<Joined<?>> request) {
      failure = null;
      try {
        request.accept(this);
      } catch (Throwable thrown) { // errors too: the caller gets them
        failure = thrown;
      }
    }
  }

  Transaction(TransactionId id, Host host) {
    this.id = id;
    this.host = host;
    this.began = host.nanoTime();
  }

  /** Lets the application framework use the connections of the participants. */
  void enlistIn(Enlistment enlistment) {
    framework = enlistment;
  }

  /** Returns the transaction ID. */
  public TransactionId id() {
    return id;
  }

  /**
   * Enlists a participant in this transaction. Repeated calls with the same participant return the
   * same resource.
   *
   * @return the resource to use in this transaction
   * @throws IllegalArgumentException if a different participant has the same name, or the
   *     transaction already has 100 participants
   * @throws IllegalStateException if the transaction's callback has already returned
   */
  public <R> R join(Participant<R> participant) {
    if (ended) {
      throw new IllegalStateException("transaction %s has already ended".formatted(id));
    }
    for (Joined<?> joined : all) {
      if (joined.participant.equals(participant)) {
        @SuppressWarnings("unchecked") // a participant's branch has its type
        Branch<R> branch = (Branch<R>) joined.branch;
        return branch.resource();
      }
      if (joined.participant.name().equals(participant.name())) {
        throw new IllegalArgumentException(
            "duplicate participant name '%s'".formatted(participant.name()));
      }
    }
    if (all.size() == MOST_PARTICIPANTS) {
      throw new IllegalArgumentException(
          "a transaction can have at most %d participants".formatted(MOST_PARTICIPANTS));
    }
    Scope paused = framework.pause();
    try (paused) {
      Joined<R> joined = new Joined<>(participant, participant.begin(id));
      all.add(joined);
      R resource = joined.branch.resource();
      if (resource instanceof Connection connection) {
        framework.add(connection);
      }
      return resource;
    }
  }

  // ---- the protocol

  /** Commits everywhere, or throws. */
  void commit(Decisions decisions) {
    if (all.size() == 1) {
      commitAlone(all.getFirst());
      return;
    }
    try {
      decisions.announceVotes(id, Duration.ofNanos(host.nanoTime() - began));
    } catch (StoreException away) {
      throw rolledBack(String.valueOf(away.getMessage()), away);
    }
    List<Member> members = prepare();
    if (members.isEmpty()) {
      return; // no participant has changed anything
    }
    DecisionRecord wanted = new DecisionRecord(Decision.COMMITTED, "its coordinator", members);
    Entry decided;
    try {
      decided = decisions.decide(id, wanted);
    } catch (StoreException unknown) { // an earlier attempt may have been applied
      throw failed(Outcome.UNDECIDED, String.valueOf(unknown.getMessage()), unknown);
    }
    if (DecisionRecord.of(decided).decision() == Decision.ROLLED_BACK) {
      throw rolledBack(
          "rolled back by "
              + DecisionRecord.of(decided).by()
              + " before the coordinator could commit",
          null);
    }
    if (end(Decision.COMMITTED)) {
      decisions.forgetSoon(decided);
    }
  }

  private void commitAlone(Joined<?> only) {
    try {
      only.branch.end(Decision.COMMITTED);
    } catch (RuntimeException failure) {
      boolean surely = failure instanceof ParticipantException refused && refused.isRolledBack();
      throw failed(
          surely ? Outcome.ROLLED_BACK : Outcome.UNDECIDED,
          only.participant.name() + " failed to commit",
          failure);
    }
  }

  /** Collects the votes. If one participant does not vote yes, all roll back. */
  private List<Member> prepare() {
    boolean asked = false;
    try {
      together("prepare", all, Joined::prepare);
      asked = true;
    } finally {
      if (!asked) {
        rollBack();
      }
    }
    List<Member> members = new ArrayList<>();
    for (Joined<?> joined : all) {
      String name = joined.participant.name();
      switch (joined.vote) {
        case null -> throw rolledBack(name + " failed to prepare", joined.failure);
        case Vote.Prepared(String receipt) -> members.add(new Member(name, receipt));
        case Vote.ReadOnly readOnly -> {}
        case Vote.Refused(String reason) -> throw rolledBack(name + " voted no: " + reason, null);
      }
    }
    return members;
  }

  /**
   * Ends all parts; returns whether every participant has confirmed it. Recovery ends the
   * unconfirmed parts.
   */
  private boolean end(Decision decision) {
    List<Joined<?>> told =
        all.stream().filter(joined -> !(joined.vote instanceof Vote.ReadOnly)).toList();
    together("end", told, joined -> joined.end(decision));
    List<String> against =
        told.stream()
            .filter(joined -> joined.against)
            .map(joined -> joined.participant.name())
            .toList();
    if (!against.isEmpty()) {
      String reason =
          "the decision was %s, but the opposite was applied manually in %s"
              .formatted(decision, against);
      throw failed(Outcome.HEURISTIC, reason, null);
    }
    return told.stream().allMatch(joined -> joined.failure == null && joined.confirmed);
  }

  /**
   * Sends requests to all participants concurrently, the first in this thread, and waits for all,
   * ignoring interrupts. It stores their exceptions, except errors.
   */
  private void together(String what, List<Joined<?>> asked, Consumer<Joined<?>> request) {
    List<Host.Task> others =
        asked.stream()
            .skip(1)
            .map(joined ->
                host.start(what + " " + joined.participant.name(), () -> joined.attempt(request)))
            .toList();
    asked.stream().limit(1).forEach(joined -> joined.attempt(request));
    boolean interrupted = false;
    for (Host.Task other : others) {
      boolean over = false;
      while (!over) {
        try {
          over = other.joinUntil(host.nanoTime() + LOOK.toNanos());
        } catch (InterruptedException again) {
          interrupted = true;
        }
      }
    }
    if (interrupted) {
      host.current().interrupt();
    }
    for (Joined<?> joined : asked) {
      if (joined.failure instanceof Error error) {
        throw error;
      }
    }
  }

  /** Rolls back the parts that were not committed. */
  void rollBack() {
    Scope promised = UnitOfWork.current().promised().enter();
    try (promised) {
      end(Decision.ROLLED_BACK);
    }
  }

  /** Closes all parts. */
  void close() {
    ended = true;
    all.forEach(joined -> joined.branch.close());
  }

  private CommitException rolledBack(String reason, @Nullable Throwable cause) {
    rollBack();
    return failed(Outcome.ROLLED_BACK, reason, cause);
  }

  private CommitException failed(Outcome outcome, String reason, @Nullable Throwable cause) {
    return new CommitException(id, outcome, reason, cause);
  }
}
