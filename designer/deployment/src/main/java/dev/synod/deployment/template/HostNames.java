package dev.synod.deployment.template;

import dev.synod.deployment.topology.Cluster;
import dev.synod.deployment.topology.Machine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats the host names of nodes for configuration files, shell commands and Markdown. */
public final class HostNames {

  private HostNames() {}

  /** The machines' names, separated by commas. */
  public static String joined(List<Machine> machines) {
    return joined(machines, "", "", ",");
  }

  /** The machines' names as words of a shell. */
  public static String words(List<Machine> machines) {
    return joined(machines, "", "", " ");
  }

  public static String joined(List<Machine> machines, String before, String after, String between) {
    return machines.stream()
        .map(machine -> before + machine.name() + after)
        .collect(Collectors.joining(between));
  }

  /** The machines' names in Markdown; those of more than two in a row as a range. */
  public static List<String> ranges(Cluster cluster, List<Machine> of) {
    Map<Machine, Integer> positions = new HashMap<>();
    cluster.machines().forEach(machine -> positions.put(machine, positions.size()));
    List<String> ranges = new ArrayList<>();
    int first = 0;
    for (int next = 1; next <= of.size(); next++) {
      if (next == of.size()
          || positions.getOrDefault(of.get(next), -1)
              != positions.getOrDefault(of.get(next - 1), -1) + 1) {
        List<Machine> range = of.subList(first, next);
        if (range.size() < 3) {
          range.forEach(machine -> ranges.add("`%s`".formatted(machine.name())));
        } else {
          ranges.add("`%s` to `%s`".formatted(range.getFirst().name(), range.getLast().name()));
        }
        first = next;
      }
    }
    return ranges;
  }
}
