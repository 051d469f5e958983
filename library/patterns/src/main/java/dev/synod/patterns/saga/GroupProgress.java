package dev.synod.patterns.saga;

import dev.synod.patterns.store.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The progress within a group of parallel steps, in one direction.
 *
 * <p>Format 1 has no field for it. It is stored as one text, and {@code before} follows the data.
 * The operator of an earlier release keeps both when it moves the saga elsewhere, so the text
 * states the position for which it is valid.
 *
 * @param done the indexes of the branches that have succeeded or were skipped
 * @param failed the index of the branch that the last failure is attributed to, or -1
 * @param before the data before the group, if the saga's data already has results of branches
 */
record GroupProgress(List<Integer> done, int failed, Optional<Bytes> before) {

  /** No branch is known to have finished. */
  static final GroupProgress NONE = new GroupProgress(List.of(), -1, Optional.empty());

  private static final Pattern TEXT =
      Pattern.compile(
          "branches of (?<position>[0-9]+ [a-z]+) done (?<done>[0-9,]*)"
              + " failed (?<failed>-?[0-9]+) input (?<input>-?[0-9]+)");

  /** The parts of a stored entry, after the progress of the group was taken out of them. */
  record Parsed(GroupProgress group, List<String> texts, Bytes data) {}

  GroupProgress {
    done = done.stream().distinct().sorted().toList();
  }

  /** The indexes of the branches that have yet to finish. */
  List<Integer> pending(int branches) {
    List<Integer> pending = new ArrayList<>();
    for (int branch = 0; branch < branches; branch++) {
      if (!done.contains(branch)) {
        pending.add(branch);
      }
    }
    return pending;
  }

  /** The branches that messages name and an operator skips: the failed one, or all pending ones. */
  List<Integer> current(int branches) {
    return failed < 0 ? pending(branches) : List.of(failed);
  }

  GroupProgress finishing(List<Integer> branches) {
    List<Integer> more = new ArrayList<>(done);
    more.addAll(branches);
    return new GroupProgress(more, -1, before);
  }

  GroupProgress failing(int branch) {
    return new GroupProgress(done, branch, before);
  }

  GroupProgress from(Optional<Bytes> input) {
    return new GroupProgress(done, failed, input);
  }

  static String position(int index, boolean forward) {
    return index + (forward ? " forward" : " backward");
  }

  /** The stored text, which has no colon and at most 500 characters; see {@link StoredTexts}. */
  String text(String position) {
    return "branches of %s done %s failed %s input %s"
        .formatted(
            position,
            done.stream().map(String::valueOf).collect(Collectors.joining(",")),
            failed,
            before.map(Bytes::size).orElse(-1));
  }

  /**
   * Splits the stored texts and the bytes after them.
   *
   * @throws IllegalArgumentException if they are corrupt
   */
  static Parsed parse(String position, List<String> texts, byte[] rest) {
    for (String text : texts) {
      Matcher found = TEXT.matcher(text);
      if (found.matches()) {
        int input = Integer.parseInt(found.group("input"));
        int end = rest.length - Math.max(0, input);
        Bytes data = Bytes.of(Arrays.copyOfRange(rest, 0, end));
        GroupProgress group =
            new GroupProgress(
                Arrays.stream(found.group("done").split(",", -1))
                    .filter(branch -> !branch.isEmpty())
                    .map(Integer::valueOf)
                    .toList(),
                Integer.parseInt(found.group("failed")),
                input < 0
                    ? Optional.empty()
                    : Optional.of(Bytes.of(Arrays.copyOfRange(rest, end, rest.length))));
        return new Parsed(
            found.group("position").equals(position) ? group : NONE,
            texts.stream().filter(other -> !other.equals(text)).toList(),
            data);
      }
    }
    return new Parsed(NONE, texts, Bytes.of(rest));
  }
}
