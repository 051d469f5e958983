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

  @Override
  public String toString() {
    return command + (signed ? "" : " (forged)");
  }
}
