package dev.synod.stores.etcd;

import static java.time.temporal.ChronoUnit.MICROS;

import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.Mutation;
import dev.synod.patterns.store.Nonce;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.Stored;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.PutOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Applies an operation on one key in one transaction, without a read before it. */
record EtcdSingleKey(EtcdKeys keys, EtcdRows rows, EtcdLeases leases) {

  /**
   * Applies the operation, if one transaction can decide its guard.
   *
   * @return empty if the owner renews for a shorter time than that of the lease, or after somebody
   *     else did, so that the lease has to be read
   */
  Optional<Result> apply(Operation operation, long deadline) throws EtcdCallException {
    return switch (operation.mutation()) {
      case Mutation.Put put -> Optional.of(put(operation, put, deadline));
      case Mutation.Release release -> Optional.of(release(operation, deadline));
      case Mutation.Renew renew -> renew(operation, renew, deadline);
    };
  }

  private Result put(Operation operation, Mutation.Put put, long deadline)
      throws EtcdCallException {
    EtcdLeases.Granted granted = leases.take(put.lease(), deadline);
    EtcdGroupCommit.Answer answer =
        commitUnlessRepeated(
            "put", operation, false, puts(operation, put, granted.id(), false), deadline);
    if (answer.txn().isSucceeded()) {
      leases.giveBack(granted);
      return repeated(operation, answer.txn(), deadline);
    }
    TxnResponse inner = answer.txn().getTxnResponses().get(0);
    if (!inner.isSucceeded()) {
      leases.giveBack(granted);
      return refused(operation, inner);
    }
    leases.attached(granted);
    for (var written : inner.getPutResponses()) {
      if (written.hasPrevKv()) {
        detached(written.getPrevKv());
      }
    }
    return new Result.Applied(
        new Entry(
            operation.key(),
            put.value(),
            answer.revision(),
            operation.nonce(),
            false,
            rounded(put.lease())));
  }

  /**
   * The writes of a put. The previous value in the response names the lease that can be reused or
   * revoked.
   */
  List<Op> puts(Operation operation, Mutation.Put put, long lease, boolean shared) {
    String key = operation.key();
    ByteSequence body = EtcdFormat.body(false, operation.nonce(), put.value());
    return List.of(
        Op.put(keys.of(EtcdKeys.Kind.BODY, key), body, PutOption.DEFAULT),
        hold(key, put.lease(), lease, shared),
        retention(key, put.retention()));
  }

  /** Writes the retention only if it has changed, since etcd keeps each write in its history. */
  private Op retention(String key, Duration duration) {
    ByteSequence where = keys.of(EtcdKeys.Kind.RETENTION, key);
    ByteSequence retention = EtcdFormat.number(EtcdFormat.micros(duration));
    Cmp same = new Cmp(where, Cmp.Op.EQUAL, CmpTarget.value(retention));
    return Op.txn(
        new Cmp[] {same}, new Op[0], new Op[] {Op.put(where, retention, PutOption.DEFAULT)});
  }

  /** The writes of a renewal. */
  Op hold(String key, Duration duration, long lease, boolean shared) {
    return Op.put(
        keys.of(EtcdKeys.Kind.HELD, key),
        EtcdFormat.hold(new EtcdFormat.Hold(EtcdFormat.micros(duration), shared)),
        PutOption.builder().withLeaseId(lease).withPrevKV().build());
  }

  private Result release(Operation operation, long deadline) throws EtcdCallException {
    EtcdGroupCommit.Answer answer =
        commitUnlessRepeated("release", operation, true, releases(operation), deadline);
    if (answer.txn().isSucceeded()) {
      return repeated(operation, answer.txn(), deadline);
    }
    TxnResponse inner = answer.txn().getTxnResponses().get(0);
    if (!inner.isSucceeded()) {
      return refused(operation, inner);
    }
    inner.getDeleteResponses().get(0).getPrevKvs().forEach(this::detached);
    return new Result.Applied(
        new Entry(
            operation.key(),
            Bytes.EMPTY,
            answer.revision(),
            operation.nonce(),
            true,
            Duration.ZERO));
  }

  /** The writes of a release. */
  List<Op> releases(Operation operation) {
    String key = operation.key();
    return List.of(
        Op.put(
            keys.of(EtcdKeys.Kind.BODY, key),
            EtcdFormat.body(true, operation.nonce(), Bytes.EMPTY),
            PutOption.DEFAULT),
        Op.delete(
            keys.of(EtcdKeys.Kind.HELD, key), DeleteOption.builder().withPrevKV(true).build()));
  }

  /**
   * Attaches a lease only if it is newer than the replaced hold. So an abandoned attempt that
   * arrives late cannot replace a newer lease.
   */
  private Optional<Result> renew(Operation operation, Mutation.Renew renew, long deadline)
      throws EtcdCallException {
    String key = operation.key();
    List<Op> gets = rows.gets(key);
    long seen = rows.seen();
    EtcdLeases.Granted granted = leases.take(renew.lease(), deadline);
    List<Cmp> guards = new ArrayList<>(guards(operation));
    ByteSequence held = keys.of(EtcdKeys.Kind.HELD, key);
    ByteSequence longer = EtcdFormat.upperBoundOfHolds(EtcdFormat.micros(renew.lease()));
    guards.add(new Cmp(held, Cmp.Op.LESS, CmpTarget.value(longer)));
    guards.add(new Cmp(held, Cmp.Op.LESS, CmpTarget.modRevision(seen + 1)));
    List<Op> then = new ArrayList<>(gets);
    then.add(hold(key, renew.lease(), granted.id(), false));
    TxnResponse answer =
        rows.commit("renew", new EtcdGroupCommit.Step(key, guards, then, gets), deadline).txn();
    EtcdRows.Row row = EtcdRows.row(key, answer.getGetResponses(), 0);
    if (answer.isSucceeded()) {
      leases.attached(granted);
      detached(answer.getPutResponses().get(0).getPrevKv());
      Entry before = row.entryAtMost().orElseThrow();
      return Optional.of(new Result.Applied(EtcdRows.withLease(before, rounded(renew.lease()))));
    }
    leases.giveBack(granted);
    boolean owned = Stored.decide(row.stored(), operation, 0, 1) instanceof Stored.Decision.Write;
    return owned ? Optional.empty() : Optional.of(refused(operation, answer));
  }

  /** Only reads the body if it already has the nonce. Otherwise writes if the guard holds. */
  private EtcdGroupCommit.Answer commitUnlessRepeated(
      String what, Operation operation, boolean released, List<Op> writes, long deadline)
      throws EtcdCallException {
    List<Op> gets = rows.gets(operation.key());
    Op guarded =
        Op.txn(
            guards(operation).toArray(Cmp[]::new),
            writes.toArray(Op[]::new),
            gets.toArray(Op[]::new));
    List<Cmp> repeated = hasNonce(operation.key(), released, operation.nonce());
    EtcdGroupCommit.Step step =
        new EtcdGroupCommit.Step(operation.key(), repeated, gets, List.of(guarded));
    return rows.commit(what, step, deadline);
  }

  private List<Cmp> guards(Operation operation) {
    String key = operation.key();
    ByteSequence body = keys.of(EtcdKeys.Kind.BODY, key);
    ByteSequence held = keys.of(EtcdKeys.Kind.HELD, key);
    return switch (operation.guard()) {
      case Guard.AbsentOrExpired() -> List.of(EtcdRows.modRevisionIs(held, 0));
      case Guard.Owner(Nonce nonce, long revision) -> {
        List<Cmp> guards = new ArrayList<>(hasNonce(key, false, nonce));
        guards.add(EtcdRows.modRevisionIs(body, revision));
        guards.add(new Cmp(held, Cmp.Op.GREATER, CmpTarget.createRevision(0)));
        yield guards;
      }
      case Guard.Revision(long revision) -> List.of(EtcdRows.modRevisionIs(body, revision));
    };
  }

  /** A comparison with the value of a missing key fails, as intended. */
  private List<Cmp> hasNonce(String key, boolean released, Nonce nonce) {
    ByteSequence body = keys.of(EtcdKeys.Kind.BODY, key);
    return List.of(
        new Cmp(body, Cmp.Op.GREATER, CmpTarget.value(EtcdFormat.lowerBound(released, nonce))),
        new Cmp(body, Cmp.Op.LESS, CmpTarget.value(EtcdFormat.upperBound(released, nonce))));
  }

  private Result repeated(Operation operation, TxnResponse answer, long deadline)
      throws EtcdCallException {
    EtcdRows.Row row = EtcdRows.row(operation.key(), answer.getGetResponses(), 0);
    return new Result.Applied(rows.entry(row, deadline).orElseThrow());
  }

  private static Result refused(Operation operation, TxnResponse answer) {
    return new Result.Refused(
        EtcdRows.row(operation.key(), answer.getGetResponses(), 0).entryAtMost());
  }

  /** Releases the lease of the replaced hold, unless it is shared. */
  void detached(KeyValue held) {
    if (!EtcdFormat.hold(held).shared()) {
      leases.detached(held.getLease());
    }
  }

  static Duration rounded(Duration lease) {
    return Duration.of(EtcdFormat.micros(lease), MICROS);
  }
}
