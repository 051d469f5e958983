package dev.synod.deployment;

import dev.synod.design.document.Resources;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A folder of resources from which files are made. In a resource, {@code @name@} stands for a
 * value. If it is alone in its line, it stands for any number of lines, also for none.
 *
 * @param target the folder of the files that are made
 */
record Templates(String folder, String target, Map<String, String> values) {

  private static final Pattern NAME = Pattern.compile("(?m)^@([a-z]+)@\n|@([a-z]+)@");

  /** With the values that all clusters have. */
  Templates(Cluster cluster, String folder) {
    this(
        folder,
        cluster.name(),
        Map.of(
            "cluster",
            cluster.name(),
            "database",
            cluster.database(),
            "first",
            cluster.first().name()));
  }

  /** For parts of files. */
  Templates(String folder) {
    this(folder, "", Map.of());
  }

  /** For a class in the package of a system. */
  static Templates java(String system, String type) {
    String pack = Escape.pack(system);
    return new Templates("java", "java/" + pack, Map.of("package", pack, "type", type));
  }

  /** The same with a further value. */
  Templates with(String name, Object value) {
    Map<String, String> more = new LinkedHashMap<>(values);
    more.put(name, value.toString());
    return new Templates(folder, target, more);
  }

  /** The file that has the name of its resource. */
  BuildFile file(String name) {
    return joined(name, name);
  }

  List<BuildFile> files(String... names) {
    return Stream.of(names).map(this::file).toList();
  }

  /** A file of resources, one after the other. */
  BuildFile joined(String path, String... resources) {
    return new BuildFile(
        target + "/" + path, Stream.of(resources).map(this::text).collect(Collectors.joining()));
  }

  /** In one pass, so that a user's text in a value is never taken for a name. */
  String text(String resource) {
    return NAME.matcher(Resources.text(Templates.class, folder + "/" + resource))
        .replaceAll(name -> Matcher.quoteReplacement(value(name)));
  }

  private String value(MatchResult name) {
    boolean alone = name.group(1) != null;
    String value = values.getOrDefault(name.group(alone ? 1 : 2), name.group());
    return alone && !value.isEmpty() && !value.endsWith("\n") ? value + "\n" : value;
  }
}
