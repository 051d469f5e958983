package dev.synod.deployment.migration;

import dev.synod.deployment.template.Templates;
import dev.synod.deployment.text.Escape;
import dev.synod.design.architecture.Formatting;
import java.util.List;

/**
 * A database of today, and the cluster that is to hold its data.
 *
 * @param number of the move in the plan
 * @param isNew whether no earlier move has set the cluster up
 */
record Route(
    PresentDatabase present, ServerAddress from, ClusterOutline to, int number, boolean isNew) {

  private static final Templates TEXTS = Templates.of(Route.class);

  static final String HERE = "here";

  /** The number of a version before its first dot; 0 if there is none. */
  static int major(String version) {
    String digits = version.replaceFirst("(?s)[^0-9].*", "");
    return digits.isEmpty() || digits.length() > 6 ? 0 : Integer.parseInt(digits);
  }

  /** What people call a database, as plain text. */
  static String name(PresentDatabase present) {
    return ServerAddress.of(present.address())
        .map(at ->
            (at.database().isEmpty() ? present.engine() : at.database())
                + " on "
                + at.first().name())
        .orElse(present.address());
  }

  /** What people call a cluster, as plain text. */
  static String name(ClusterOutline cluster) {
    return "%s %s (%s)"
        .formatted(cluster.deployment().engine(), cluster.deployment().version(), cluster.name());
  }

  static String gigabytes(double size) {
    return Formatting.plain(size) + " GB";
  }

  /** The names in Markdown. */
  static String listed(List<String> names) {
    return String.join(", ", names.stream().map(Escape::code).toList());
  }

  String title() {
    return "Migrate %s to %s".formatted(name(present), name(to));
  }

  int presentMajor() {
    return major(present.version());
  }

  int designedMajor() {
    return major(to.deployment().version());
  }

  /** Where most commands are typed. */
  String desk() {
    return to.isManaged() ? HERE : to.first();
  }

  /** {@code copy.sh} brings the folder of a cluster to its machines, and this one with it. */
  String folder() {
    return (to.isManaged() ? "" : to.name() + "/") + "move-" + number;
  }

  /** A move with the values that all have. */
  MoveDraft draft() {
    return new MoveDraft(folder())
        .value("old", "`" + from.first().name() + "`")
        .value("old-host", from.first().name())
        .value("old-port", from.first().port())
        .value("cluster", to.name())
        .value("version", designedMajor())
        .value("desk", desk())
        .value("first", to.first())
        .value("others", String.join(",", to.others()))
        .value("all", String.join(",", to.servers()))
        .value("servers", to.servers().size())
        .value("standbys", to.others().size())
        .value("size", size())
        .value("keyless", keyless());
  }

  private String size() {
    return present.gigabytes() < 1
        ? ""
        : "Each node needs disk space for %s of data, plus WAL."
            .formatted(gigabytes(present.gigabytes()));
  }

  private String keyless() {
    return present.tablesWithoutKey().isEmpty()
        ? ""
        : "These tables have no primary key: %s.".formatted(listed(present.tablesWithoutKey()));
  }

  /** A warning if the new machines cannot use the address; otherwise empty. */
  String local() {
    return from.isLocal() ? TEXTS.with("host", from.first().name()).text("local-address") : "";
  }
}
