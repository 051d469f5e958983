package dev.synod.protocols.zab;

import java.util.List;

/** How a follower's history becomes equal to its leader's (Medeiros 2012, section 4). */
sealed interface Difference {

  /** The transactions that the follower lacks, in order. */
  List<Transaction> transactions();

  /** The approximate size in bytes. */
  default int bytes() {
    return 16 + Transaction.BYTES * transactions().size();
  }

  /** DIFF: {@code last} is the follower's last transaction, and the others follow. */
  record Diff(long last, List<Transaction> transactions) implements Difference {
    public Diff {
      transactions = List.copyOf(transactions);
    }
  }

  /** TRUNC: the follower has transactions after {@code last} that the leader does not have. */
  record Trunc(long last, List<Transaction> transactions) implements Difference {
    public Trunc {
      transactions = List.copyOf(transactions);
    }
  }

  /** SNAP: the leader has compacted transactions that the follower lacks. */
  record Snap(ZabSnapshot snapshot, List<Transaction> transactions) implements Difference {
    public Snap {
      transactions = List.copyOf(transactions);
    }

    @Override
    public int bytes() {
      return snapshot.bytes() + Transaction.BYTES * transactions.size();
    }
  }
}
