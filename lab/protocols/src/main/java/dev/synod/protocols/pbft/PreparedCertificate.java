package dev.synod.protocols.pbft;

import java.util.List;

/**
 * A prepared certificate: the pre-prepare of a batch, and matching prepares from enough backups for
 * a quorum together with the primary.
 */
record PreparedCertificate(PbftMessage.PrePrepare prePrepare, List<PbftMessage.Prepare> prepares) {

  PreparedCertificate {
    prepares = List.copyOf(prepares);
  }

  long view() {
    return prePrepare.view();
  }

  long sequence() {
    return prePrepare.sequence();
  }
}
