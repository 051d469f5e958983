package dev.synod.advisor.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Which regions reach which others. Within a region messages always arrive. */
public sealed interface Connectivity {

  /** Whether messages between two regions arrive. */
  boolean delivers(String one, String other);

  /** No partition. */
  record Whole() implements Connectivity {
    @Override
    public boolean delivers(String one, String other) {
      return true;
    }
  }

  /**
   * A partition into sides: regions of a side reach each other, and no others. A region that is on
   * no side is cut off alone.
   *
   * @param sides disjoint
   */
  record Sides(List<List<String>> sides) implements Connectivity {
    public Sides {
      List<List<String>> copies = new ArrayList<>();
      SortedSet<String> seen = new TreeSet<>();
      for (List<String> side : sides) {
        for (String region : side) {
          if (!seen.add(region)) {
            throw new IllegalArgumentException(
                "expected each region on one side only, found " + region + " twice");
          }
        }
        copies.add(List.copyOf(side));
      }
      sides = List.copyOf(copies);
    }

    @Override
    public boolean delivers(String one, String other) {
      return one.equals(other)
          || sides.stream().anyMatch(side -> side.contains(one) && side.contains(other));
    }
  }
}
