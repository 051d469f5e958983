package dev.synod.protocols.raft;

import dev.synod.protocols.store.Command;

/**
 * An entry of the replicated log.
 *
 * @param index its position, from 1
 * @param term of the leader that created it
 * @param payload its content
 */
public record Entry(long index, long term, Payload payload) {

  /** The approximate size in bytes. */
  static final int BYTES = 64;

  /** The content of an entry. */
  public sealed interface Payload {}

  /** No command. A new leader commits one to learn what is committed (section 6.4). */
  record Noop() implements Payload {
    @Override
    public String toString() {
      return "noop";
    }
  }

  /** A command for the store. */
  record Apply(Command command) implements Payload {
    @Override
    public String toString() {
      return command.toString();
    }
  }

  /** A configuration, in force as soon as the entry is appended. */
  record Configure(ClusterConfiguration configuration) implements Payload {
    @Override
    public String toString() {
      return "configuration " + configuration;
    }
  }

  /** Whether the entry is a client's operation. */
  boolean isOperation() {
    return payload instanceof Apply(Command command) && command instanceof Command.Operate;
  }

  @Override
  public String toString() {
    return index + "/" + term + " " + payload;
  }
}
