package dev.synod.patterns.commit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A participant in memory: a number that transactions add to. */
final class Account implements Participant<AtomicInteger> {

  private final String name;
  private final Map<String, Integer> prepared = new TreeMap<>();
  private final Map<String, Decision> ended = new TreeMap<>();
  final List<String> calls = new ArrayList<>();
  int balance = TransferContract.TOTAL / 2;
  boolean willing = true;
  boolean away;
  boolean tells = true;
  Duration age = Duration.ofSeconds(30);

  Account(String name) {
    this.name = name;
  }

  private void called(String what) {
    calls.add(what);
    if (away) {
      throw new ParticipantException(name + " is away", false, null);
    }
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public List<InDoubt> inDoubt() {
    called("list");
    return prepared.keySet().stream()
        .map(id -> new InDoubt(TransactionId.parse(id), name, age))
        .toList();
  }

  @Override
  public boolean end(TransactionId transaction, Decision decision) {
    called("end");
    Integer amount = prepared.remove(transaction.toString());
    if (amount == null) {
      return false;
    }
    finish(transaction, amount, decision);
    return true;
  }

  private void finish(TransactionId transaction, int amount, Decision decision) {
    ended.put(transaction.toString(), decision);
    balance += decision == Decision.COMMITTED ? amount : 0;
  }

  @Override
  public Optional<Decision> outcome(String receipt) {
    return tells ? Optional.ofNullable(ended.get(receipt)) : Optional.empty();
  }

  @Override
  public Branch<AtomicInteger> begin(TransactionId transaction) {
    called("begin");
    return new Change(transaction);
  }

  private final class Change implements Branch<AtomicInteger> {
    private final TransactionId transaction;
    private final AtomicInteger amount = new AtomicInteger();
    private boolean voted;

    Change(TransactionId transaction) {
      this.transaction = transaction;
    }

    @Override
    public AtomicInteger resource() {
      return amount;
    }

    @Override
    public Vote prepare() {
      called("prepare");
      voted = true;
      if (!willing) {
        return new Vote.Refused("not enough");
      }
      if (amount.get() == 0) {
        return new Vote.ReadOnly();
      }
      prepared.put(transaction.toString(), amount.get());
      return new Vote.Prepared(transaction.toString());
    }

    @Override
    public boolean end(Decision decision) {
      if (voted) {
        return amount.get() == 0 || Account.this.end(transaction, decision);
      }
      called("end unprepared");
      finish(transaction, amount.get(), decision);
      return true;
    }

    @Override
    public void close() {}
  }
}
