package dev.synod.protocols.abd;

import dev.synod.core.protocol.Deployment;
import dev.synod.core.protocol.Family;
import dev.synod.core.protocol.Protocol;
import dev.synod.protocols.replication.EnumChoice;
import dev.synod.protocols.replication.NamedMilestone;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Creates registers with various quorums that intersect. */
public final class AbdFamily implements Family {

  private static final int USUAL_RECORDS = 1_000;

  @Override
  public String name() {
    return "abd";
  }

  @Override
  public List<String> milestones() {
    return NamedMilestone.kinds(AbdMilestone.class);
  }

  @Override
  public SortedMap<String, List<String>> variants() {
    SortedMap<String, List<String>> variants = new TreeMap<>();
    variants.put("write-back", List.of("always"));
    return variants;
  }

  @Override
  public Protocol configure(Deployment deployment, Choices choices) {
    int members = deployment.voters().size();
    int majority = members / 2 + 1;
    int write = (int) choices.between("write-quorum", 1, members, majority);
    int least = members + 1 - write;
    int read = (int) choices.between("read-quorum", least, members, least);
    Abd.WriteBack writeBack = EnumChoice.of(choices, "write-back", Abd.WriteBack.NEEDED);
    int records = (int) choices.between("journal-records", 4, USUAL_RECORDS, USUAL_RECORDS);
    return new Abd(deployment, read, write, writeBack, records);
  }
}
