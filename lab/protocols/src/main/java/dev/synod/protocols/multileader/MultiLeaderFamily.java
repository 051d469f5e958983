package dev.synod.protocols.multileader;

import dev.synod.core.protocol.Deployment;
import dev.synod.core.protocol.Family;
import dev.synod.core.protocol.Protocol;
import dev.synod.protocols.multileader.MultiLeader.Conflicts;
import dev.synod.protocols.replication.NamedMilestone;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Creates multi-leader clusters with various options. */
public final class MultiLeaderFamily implements Family {

  private static final int USUAL_ROUNDS = 4;
  private static final int USUAL_RECORDS = 1_000;

  @Override
  public String name() {
    return "multi-leader";
  }

  @Override
  public List<String> milestones() {
    return NamedMilestone.kinds(MultiLeaderMilestone.class);
  }

  @Override
  public SortedMap<String, List<String>> variants() {
    SortedMap<String, List<String>> variants = new TreeMap<>();
    variants.put("conflicts", List.of("keep", "merge"));
    variants.put("content", List.of("counters"));
    variants.put("read-quorum", List.of("1", "2"));
    variants.put("write-quorum", List.of("1", "2"));
    return variants;
  }

  @Override
  public Protocol configure(Deployment deployment, Choices choices) {
    int members = deployment.voters().size();
    return new MultiLeader(
        deployment,
        (int) choices.number("read-quorum", 0, members, MultiLeader.MAJORITY),
        (int) choices.number("write-quorum", 0, members, MultiLeader.MAJORITY),
        conflicts(choices),
        (int) choices.between("rounds-per-election-timeout", 2, 8, USUAL_ROUNDS),
        (int) choices.between("journal-records", 4, USUAL_RECORDS, USUAL_RECORDS));
  }

  /** Merging is only chosen if the clients' operations support it. */
  private static Conflicts conflicts(Choices choices) {
    return switch (choices.word(
        "conflicts", List.of("last-writer", "keep", "merge"), "last-writer")) {
      case "keep" -> Conflicts.KEEP;
      case "merge" ->
          choices.word("content", List.of("sets", "counters"), "sets").equals("sets")
              ? Conflicts.MERGE_SETS
              : Conflicts.MERGE_COUNTERS;
      default -> Conflicts.LAST_WRITER;
    };
  }
}
