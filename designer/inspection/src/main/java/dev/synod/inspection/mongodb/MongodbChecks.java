package dev.synod.inspection.mongodb;

import static dev.synod.inspection.mongodb.Commands.at;
import static dev.synod.inspection.mongodb.Commands.count;
import static dev.synod.inspection.mongodb.Commands.documents;

import dev.synod.inspection.server.Finding;
import dev.synod.inspection.server.Finding.Danger;
import dev.synod.inspection.server.Redundancy;
import dev.synod.inspection.sql.Check;
import dev.synod.inspection.sql.Check.Judgement;
import dev.synod.inspection.sql.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.bson.Document;

/**
 * All questions to MongoDB.
 *
 * @param admin runs a command about the server
 * @param collections lists the collections of the application
 * @param sizes runs {@code dbStats}
 * @param status the answer to {@code serverStatus}
 * @param router whether the server is a router of a sharded cluster
 */
record MongodbChecks(
    Function<String, Document> admin,
    Supplier<List<Document>> collections,
    Supplier<Document> sizes,
    Document status,
    boolean router) {

  private static final double FULL = 0.8;
  private static final long MOST_SECONDS_BEHIND = 60;

  static final Check<MongodbChecks> NO_FAILOVER =
      new Check<>(
          "quorum",
          "Write outage on server failure",
          Danger.OUTAGE,
          "no spare healthy voting member, or no other electable member",
          "use a replica set with three data-bearing members",
          ofSet(true, MongodbChecks::failover));

  static final Check<MongodbChecks> ACKNOWLEDGED_EARLY =
      new Check<>(
          "write-concern",
          "Loss of acknowledged writes on server failure",
          Danger.LAST_WRITES,
          "a single data-bearing member, or a default write concern below majority",
          "use three data-bearing members and run setDefaultRWConcern with w: majority (clients can"
              + " override it)",
          ofSet(true, MongodbChecks::concern));

  static final Check<MongodbChecks> MAJORITY_HANGS =
      new Check<>(
          "spare-member",
          "Blocked majority writes on failure of a data-bearing member",
          Danger.OUTAGE,
          "no spare data-bearing voting member",
          "replace the arbiter with a data-bearing member, and use w: majority",
          ofSet(false, MongodbChecks::hanging));

  static final Check<MongodbChecks> NO_JOURNAL =
      new Check<>(
          "journal",
          "Loss of majority-acknowledged writes on power failure",
          Danger.LAST_WRITES,
          "writeConcernMajorityJournalDefault is false",
          "set writeConcernMajorityJournalDefault to true",
          ofSet(false, MongodbChecks::journal));

  static final Check<MongodbChecks> MEMBER =
      new Check<>(
          "replica-health",
          "Unhealthy or lagging member",
          Danger.LIMIT,
          "unhealthy, or over 60 s behind beyond its configured delay",
          "check the member's log; if it has fallen off the oplog, it needs an initial sync",
          ofSet(false, MongodbChecks::late));

  static final Check<MongodbChecks> NOT_ENFORCED =
      new Check<>(
          "constraints",
          "Unenforced constraint",
          Danger.RULE,
          "a validator that is off or only warns",
          "fix the documents, then run collMod with validationAction error and validationLevel"
              + " strict",
          MongodbChecks::validators);

  static final Check<MongodbChecks> CONNECTIONS =
      new Check<>(
          "connections",
          "Connection exhaustion",
          Danger.LIMIT,
          "80% of the connection limit",
          "use one client per process and a lower maxPoolSize",
          MongodbChecks::connections);

  static final Check<MongodbChecks> DISK =
      new Check<>(
          "disk-space",
          "Outage when the disk is full",
          Danger.LIMIT,
          "80% of the file system",
          "enlarge the disk, or expire old data with a TTL index (expireAfterSeconds)",
          MongodbChecks::disk);

  List<Finding> findings() {
    return Check.askAll(
        List.of(
            NO_FAILOVER,
            ACKNOWLEDGED_EARLY,
            MAJORITY_HANGS,
            NO_JOURNAL,
            MEMBER,
            NOT_ENFORCED,
            CONNECTIONS,
            DISK),
        this);
  }

  /** Judges a replica set. */
  private static Function<MongodbChecks, Judgement> ofSet(
      boolean foundWithoutOne, Function<MongodbChecks, Judgement> judge) {
    return server -> {
      if (server.router) {
        return Judgement.unknown("this server is a mongos router; add each shard to databases.txt");
      }
      return at(server.status, "repl", "setName") == null
          ? Judgement.of(foundWithoutOne, "standalone server, no replica set")
              .losing(Double.POSITIVE_INFINITY)
          : judge.apply(server);
    };
  }

  /** A member, by its settings and by its state. */
  private record Member(Document settings, Document state) {

    boolean votes() {
      return count(settings, "votes") > 0;
    }

    boolean hasData() {
      return !Boolean.TRUE.equals(settings.get("arbiterOnly"));
    }

    boolean isHealthy() {
      return String.valueOf(state.get("stateStr")).matches("PRIMARY|SECONDARY|ARBITER");
    }

    boolean canLead() {
      return hasData() && settings.get("priority") instanceof Number rank && rank.doubleValue() > 0;
    }

    long seconds() {
      return state.get("optimeDate") == null
          ? 0
          : state.getDate("optimeDate").toInstant().getEpochSecond();
    }
  }

  private List<Member> members() {
    List<Document> states = documents(admin.apply("replSetGetStatus"), "members");
    return documents(admin.apply("replSetGetConfig"), "config", "members").stream()
        .map(settings ->
            new Member(
                settings,
                states.stream()
                    .filter(state -> count(state, "_id") == count(settings, "_id"))
                    .findFirst()
                    .orElseGet(Document::new)))
        .toList();
  }

  private List<Member> voters() {
    return members().stream().filter(Member::votes).toList();
  }

  private Judgement failover() {
    List<Member> voters = voters();
    List<Member> healthy = voters.stream().filter(Member::isHealthy).toList();
    long leaders = healthy.stream().filter(Member::canLead).count();
    int needed = voters.size() / 2 + 1;
    return Judgement.of(
            healthy.size() <= needed || leaders < 2,
            "%d of %d voting members healthy, %d needed, %d electable"
                .formatted(healthy.size(), voters.size(), needed, leaders))
        .failingNowIf(healthy.size() < needed || leaders == 0);
  }

  Redundancy redundancy() {
    if (router || at(status, "repl", "setName") == null) {
      return router ? Redundancy.UNKNOWN : Redundancy.SINGLE;
    }
    List<Member> voters = voters();
    List<Member> healthy = voters.stream().filter(Member::isHealthy).toList();
    int nodes = (int) healthy.stream().filter(Member::hasData).count();
    int unelectable = nodes - (int) healthy.stream().filter(Member::canLead).count();
    Integer acknowledgments =
        switch (concern().outcome()) {
          case NONE -> (int) copiesOfAMajority(voters);
          case FOUND -> 1;
          case UNKNOWN -> null;
        };
    // Arbiters help to elect a primary, but not to acknowledge its writes.
    int electing = Math.max(voters.size() / 2 + 1 - (healthy.size() - nodes), unelectable + 1);
    int writing =
        defaultConcern() instanceof Number fixed
            ? fixed.intValue()
            : (int) copiesOfAMajority(voters);
    return new Redundancy(nodes, acknowledgments, Math.max(electing, writing));
  }

  private Object defaultConcern() {
    return Objects.requireNonNullElse(
        at(admin.apply("getDefaultRWConcern"), "defaultWriteConcern", "w"), 1);
  }

  /** A majority of the voters, or all of them that have data if these are fewer. */
  private static long copiesOfAMajority(List<Member> voters) {
    return Math.min(voters.size() / 2 + 1, voters.stream().filter(Member::hasData).count());
  }

  private Judgement concern() {
    Object concern = defaultConcern();
    long majority = copiesOfAMajority(voters());
    if (!(concern instanceof Number) && !concern.equals("majority")) {
      return Judgement.unknown("the default write concern is tag-based (w: %s)".formatted(concern));
    }
    long copies = concern instanceof Number number ? number.longValue() : majority;
    // A number also counts members without a vote, whose copy does not prevent a rollback.
    long others = concern instanceof Number ? members().size() - voters().size() : 0;
    return Judgement.of(
        copies - others < Math.max(2, majority),
        "default w: %s, acknowledged by %s".formatted(concern, Names.count(copies, "member")));
  }

  /** Without an arbiter, this is the same cause as the loss of the majority. */
  private Judgement hanging() {
    List<Member> voters = voters();
    long healthy = members().stream().filter(each -> each.hasData() && each.isHealthy()).count();
    if (defaultConcern() instanceof Number fixed
        && fixed.longValue() > Math.max(copiesOfAMajority(voters), healthy - 1)) {
      return Judgement.of(true, "%d data-bearing, default w: %s".formatted(healthy, fixed))
          .failingNowIf(healthy < fixed.longValue());
    }
    if (voters.stream().allMatch(Member::hasData)) {
      return Judgement.of(false, "no arbiter");
    }
    long there = voters.stream().filter(each -> each.hasData() && each.isHealthy()).count();
    long needed = copiesOfAMajority(voters);
    return Judgement.of(there <= needed, "%d data-bearing, %d needed".formatted(there, needed))
        .failingNowIf(there < needed);
  }

  private Judgement journal() {
    String key = "writeConcernMajorityJournalDefault";
    boolean off = Boolean.FALSE.equals(at(admin.apply("replSetGetConfig"), "config", key));
    return Judgement.of(off, key + " " + !off);
  }

  private Judgement late() {
    List<Member> members = members();
    long newest = members.stream().mapToLong(Member::seconds).max().orElse(0);
    List<String> late = new ArrayList<>();
    for (Member member : members) {
      long behind = newest - member.seconds();
      long allowed = MOST_SECONDS_BEHIND + count(member.settings(), "secondaryDelaySecs");
      Object host = member.settings().get("host");
      if (!member.isHealthy()) {
        late.add(host + " " + member.state().get("stateStr"));
      } else if (member.hasData() && behind > allowed) {
        late.add("%s %,d s behind".formatted(host, behind));
      }
    }
    return Names.noneOf(late, "all members are healthy");
  }

  private Judgement validators() {
    return Names.noneOf(
        collections.get().stream()
            .filter(each -> at(each, "options", "validator") != null)
            .filter(each -> !MongodbCatalogue.isEnforced(each))
            .map(each -> each.getString("name"))
            .toList(),
        "all are enforced");
  }

  private Judgement connections() {
    long used = count(status, "connections", "current");
    long most = used + count(status, "connections", "available");
    return most <= 0
        ? Judgement.unknown("not reported by the server")
        : Judgement.of(used >= FULL * most, "%,d of %,d".formatted(used, most));
  }

  private Judgement disk() {
    Document stats = sizes.get();
    long used = count(stats, "fsUsedSize");
    long all = count(stats, "fsTotalSize");
    return all <= 0
        ? Judgement.unknown("not reported by the server")
        : Judgement.of(used >= FULL * all, "%,.0f of %,.0f GB".formatted(used / 1e9, all / 1e9));
  }
}
