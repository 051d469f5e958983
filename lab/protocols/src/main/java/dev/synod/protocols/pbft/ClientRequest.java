package dev.synod.protocols.pbft;

import dev.synod.protocols.store.Command;

/**
 * A client's request with its signature.
 *
 * @param ticket identifies the answer for the client; it is the same at all members
 * @param signed whether a client signed the request. Requests that a member makes up have no valid
 *     signature.
 */
record ClientRequest(long ticket, Command command, boolean signed) {

  /** What all attempts of a request have in common, like the client and timestamp of the paper. */
  record Id(long session, long number) {

    private static final long NO_SESSION = -1;
  }

  /** Each attempt to open a session is a request of its own. */
  Id id() {
    return switch (command) {
      case Command.OpenSession open -> new Id(Id.NO_SESSION, ticket);
      case Command.Operate operate -> new Id(operate.session(), operate.sequence());
    };
  }

  @Override
  public String toString() {
    return command + (signed ? "" : " (forged)");
  }
}
