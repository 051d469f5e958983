package dev.synod.protocols.paxos;

import dev.synod.protocols.store.Command;

/**
 * A proposal for a slot of the log.
 *
 * @param slot from 1
 * @param ballot under which it is proposed
 * @param value to be chosen
 */
public record Proposal(long slot, Ballot ballot, Value value) {

  /** The approximate size in bytes. */
  static final int BYTES = 64;

  /** A value that can be chosen. */
  public sealed interface Value {}

  /** No command, for a slot that would otherwise delay later ones. */
  record Noop() implements Value {

    /** The only no-op. */
    static final Noop NOOP = new Noop();

    @Override
    public String toString() {
      return "noop";
    }
  }

  /** A command for the store. */
  record Apply(Command command) implements Value {
    @Override
    public String toString() {
      return command.toString();
    }
  }

  /** A configuration, in force a window of slots later. */
  record Configure(SlotConfiguration configuration) implements Value {
    @Override
    public String toString() {
      return "configuration " + configuration;
    }
  }

  /** The same value under another ballot. */
  Proposal under(Ballot other) {
    return ballot.is(other) ? this : new Proposal(slot, other, value);
  }

  /** Whether the value is a client's operation. */
  boolean isOperation() {
    return value instanceof Apply(Command command) && command instanceof Command.Operate;
  }

  @Override
  public String toString() {
    return value + " in slot " + slot + " under ballot " + ballot;
  }
}
