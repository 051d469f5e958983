package dev.synod.advisor.replication;

import dev.synod.design.architecture.ClassDesign.Access;
import java.util.List;

/**
 * A way to complete an operation: the client reaches a replica that reaches a quorum, itself
 * included.
 */
record RequiredQuorum(int quorum, By by) {

  /** Which replica, and whom it asks. */
  enum By {
    /** Any replica asks all. */
    ANY,
    /** The first replica asks all. */
    FIRST,
    /** Any replica, with a quorum of its own region. */
    REGION
  }

  /** Whether it needs the first replica. */
  boolean byFirst() {
    return by == By.FIRST;
  }

  /** The ways to complete an operation; one is enough. */
  static List<RequiredQuorum> of(
      ReplicaGroup configuration, Access operation, LeaderSuccession leadership) {
    return switch (configuration.scheme()) {
      case Scheme.Leader leader -> ofLeader(leader, operation, leadership);
      case Scheme.Leaderless(int read, int write) ->
          any(
              switch (operation) {
                case READ -> read;
                case WRITE -> write;
              });
      case Scheme.Paxos(int quorum) -> any(quorum);
      case Scheme.MultiLeader(int read, int write) ->
          List.of(
              new RequiredQuorum(
                  switch (operation) {
                    case READ -> read;
                    case WRITE -> write;
                  },
                  By.REGION));
    };
  }

  private static List<RequiredQuorum> any(int quorum) {
    return List.of(new RequiredQuorum(quorum, By.ANY));
  }

  private static List<RequiredQuorum> ofLeader(
      Scheme.Leader leader, Access operation, LeaderSuccession leadership) {
    boolean isStale = operation == Access.READ && leader.reads() == Scheme.LeaderReads.FOLLOWER;
    if (isStale) {
      return any(1);
    }
    int quorum =
        switch (operation) {
          case READ -> ofRead(leader);
          case WRITE -> leader.writeQuorum();
        };
    return switch (leader.promotion()) {
      case EITHER_SIDE -> any(quorum);
      case ELECTION -> {
        RequiredQuorum elected =
            new RequiredQuorum(Math.max(quorum, leader.electionQuorum()), By.ANY);
        RequiredQuorum first = new RequiredQuorum(quorum, By.FIRST);
        yield leadership == LeaderSuccession.KEPT ? List.of(first, elected) : List.of(elected);
      }
    };
  }

  private static int ofRead(Scheme.Leader leader) {
    return switch (leader.reads()) {
      // A lease is renewed by as many as keep all others from being elected, where that matters.
      case LEASE ->
          switch (leader.promotion()) {
            case ELECTION -> leader.writeQuorum();
            case EITHER_SIDE -> 1;
          };
      case READ_INDEX, ORDERED -> leader.writeQuorum();
      case FOLLOWER -> 1;
    };
  }
}
