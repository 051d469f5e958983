package dev.synod.protocols.leaderless;

import dev.synod.core.protocol.Deployment;
import dev.synod.core.protocol.Family;
import dev.synod.core.protocol.Protocol;
import dev.synod.protocols.leaderless.Options.Conflicts;
import dev.synod.protocols.leaderless.Options.Reach;
import dev.synod.protocols.leaderless.Options.ReadRepair;
import dev.synod.protocols.replication.EnumChoice;
import dev.synod.protocols.replication.NamedMilestone;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Creates leaderless stores with various options. */
public final class LeaderlessFamily implements Family {

  private static final int USUAL_COPIES = 3;
  private static final int USUAL_RECORDS = 1_000;
  private static final long SECOND = 1_000_000_000;
  private static final long USUAL_GRACE_SECONDS = 864_000;

  @Override
  public String name() {
    return "leaderless";
  }

  @Override
  public List<String> milestones() {
    return NamedMilestone.kinds(LeaderlessMilestone.class);
  }

  @Override
  public SortedMap<String, List<String>> variants() {
    SortedMap<String, List<String>> variants = new TreeMap<>();
    variants.put("copies", List.of("2", "5"));
    variants.put("read-quorum", List.of("1", "3"));
    variants.put("write-quorum", List.of("1", "3"));
    variants.put("quorums", List.of("local", "each"));
    variants.put("sloppy", List.of("yes"));
    variants.put("conflicts", List.of("hybrid-clocks", "keep"));
    variants.put("read-repair", List.of("background", "none"));
    variants.put("grace-seconds", List.of("0", "1"));
    return variants;
  }

  @Override
  public Protocol configure(Deployment deployment, Choices choices) {
    int members = deployment.voters().size();
    int copies = number(choices, "copies", members, Math.min(USUAL_COPIES, members));
    int majority = copies / 2 + 1;
    boolean sloppy = choices.word("sloppy", List.of("no", "yes"), "no").equals("yes");
    long election = deployment.electionTimeoutNanos();
    return new Leaderless(
        deployment,
        new Options(
            copies,
            number(choices, "read-quorum", copies, majority),
            number(choices, "write-quorum", copies, majority),
            EnumChoice.of(choices, "quorums", Reach.GLOBAL),
            sloppy,
            EnumChoice.of(choices, "conflicts", Conflicts.LAST_WRITER),
            EnumChoice.of(choices, "read-repair", ReadRepair.BLOCKING),
            choices.either("hinted-handoff", true) || sloppy,
            choices.between("anti-entropy-nanos", election / 2, 2 * election, election),
            choices.number("grace-seconds", 0, 100 * USUAL_GRACE_SECONDS, USUAL_GRACE_SECONDS)
                * SECOND,
            (int) choices.between("journal-records", 4, USUAL_RECORDS, USUAL_RECORDS)));
  }

  private static int number(Choices choices, String what, int most, int usual) {
    return (int) choices.number(what, 1, most, usual);
  }
}
