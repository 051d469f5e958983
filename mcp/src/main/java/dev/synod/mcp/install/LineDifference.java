package dev.synod.mcp.install;

import java.util.ArrayList;
import java.util.List;

/** Compares two texts by the longest common subsequence of their lines. */
final class LineDifference {

  /** Limits the memory of a comparison. Larger texts are described by their sizes. */
  private static final long MOST_PAIRS = 4_000_000;

  private LineDifference() {}

  /** The removed lines after "- " and the added lines after "+ ", in the order of the texts. */
  static List<String> between(String before, String after) {
    List<String> old = before.lines().toList();
    List<String> next = after.lines().toList();
    if ((long) old.size() * next.size() > MOST_PAIRS) {
      return List.of("- " + old.size() + " lines", "+ " + next.size() + " lines");
    }
    int[][] common = new int[old.size() + 1][next.size() + 1];
    for (int i = old.size() - 1; i >= 0; i--) {
      for (int j = next.size() - 1; j >= 0; j--) {
        common[i][j] =
            old.get(i).equals(next.get(j))
                ? common[i + 1][j + 1] + 1
                : Math.max(common[i + 1][j], common[i][j + 1]);
      }
    }
    List<String> lines = new ArrayList<>();
    int i = 0;
    int j = 0;
    while (i < old.size() || j < next.size()) {
      if (i < old.size() && j < next.size() && old.get(i).equals(next.get(j))) {
        i++;
        j++;
      } else if (j == next.size() || (i < old.size() && common[i + 1][j] >= common[i][j + 1])) {
        lines.add("- " + old.get(i++));
      } else {
        lines.add("+ " + next.get(j++));
      }
    }
    return lines;
  }
}
