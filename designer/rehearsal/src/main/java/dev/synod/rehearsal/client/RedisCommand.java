package dev.synod.rehearsal.client;

import dev.synod.rehearsal.instructions.Operations;
import dev.synod.rehearsal.instructions.Operations.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * A statement of {@code operations.md} as a command.
 *
 * @param key the first one that it uses
 */
record RedisCommand(String key, List<String> words) {

  private static final String KEYS = "-- KEYS[";
  private static final String ARGUMENTS = "-- ARGV = ";

  RedisCommand {
    words = List.copyOf(words);
  }

  /** The first lines of a script name its keys and arguments. */
  static RedisCommand of(Statement statement, Map<String, String> values) {
    if (!statement.language().equals("lua")) {
      List<String> words = List.of(bound(statement.text(), values).split(" ", 2));
      return new RedisCommand(words.getLast(), words);
    }
    List<String> keys = new ArrayList<>();
    List<String> arguments = new ArrayList<>();
    for (String line : statement.text().split("\n", -1)) {
      if (line.startsWith(KEYS)) {
        keys.add(bound(line.substring(line.indexOf(" = ") + 3), values));
      } else if (line.startsWith(ARGUMENTS)) {
        Arrays.stream(line.substring(ARGUMENTS.length()).split(", ", -1))
            .map(name -> values.getOrDefault(name.substring(1), ""))
            .forEach(arguments::add);
      }
    }
    List<String> words =
        new ArrayList<>(List.of("EVAL", statement.text(), Integer.toString(keys.size())));
    words.addAll(keys);
    words.addAll(arguments);
    return new RedisCommand(keys.getFirst(), words);
  }

  private static String bound(String text, Map<String, String> values) {
    return Operations.bind(text, name -> values.getOrDefault(name, ""));
  }
}
