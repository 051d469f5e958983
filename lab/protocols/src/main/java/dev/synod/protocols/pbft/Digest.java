package dev.synod.protocols.pbft;

import java.util.List;

/**
 * The digest of a batch of requests. Two digests are equal if and only if the batches are, as for a
 * cryptographic hash. No member reads the requests from it.
 */
record Digest(List<ClientRequest> requests) {

  Digest {
    requests = List.copyOf(requests);
  }

  @Override
  public String toString() {
    return requests.isEmpty() ? "null" : Integer.toHexString(requests.hashCode());
  }
}
