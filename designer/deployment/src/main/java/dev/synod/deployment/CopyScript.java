package dev.synod.deployment;

import dev.synod.design.document.Resources;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Writes {@code copy.sh}, which brings the files of each engine to its machines, with passwords and
 * certificates that it makes itself.
 */
record CopyScript(List<Section> sections) {

  private static final String NAME = "copy.sh";

  /** How clients prove who they are, for pages about connections. */
  static final String CERTIFICATE =
      "by TLS. Clients trust `secrets/ca.crt`, and show `secrets/service.crt`, whose key is"
          + " `secrets/service.key`";

  static boolean isNeeded(List<Section> sections) {
    return sections.stream().anyMatch(section -> !section.engine().isManaged());
  }

  /** The step of the README that runs it. */
  static Step step() {
    return Step.here(
        """
        Copy the files to the machines. This makes passwords and certificates, in the folder \
        `secrets`: keep it, and keep it to yourself. Commands for which this page names no \
        machine, such as this one, are for your computer, in the folder of this page. The others \
        are for root on one machine after the other, in the folder of `/srv` that has the \
        engine's name. Type them in `bash -e`, which ends at the first error.\
        """,
        "sh " + NAME);
  }

  BuildFile file() {
    return new BuildFile(
        NAME,
        Resources.text(CopyScript.class, NAME)
            + sections.stream()
                .filter(section -> !section.engine().isManaged())
                .map(CopyScript::lines)
                .collect(Collectors.joining()));
  }

  private static String lines(Section section) {
    String name = section.cluster().name();
    List<String> users = section.engine().certifiedUsers();
    return "\npasswords %s%s\n%scopy %1$s %s\n"
        .formatted(
            name,
            words(section.engine().passwords()),
            users.isEmpty() ? "" : "users %s%s\n".formatted(name, words(users)),
            Cluster.words(section.cluster().machines()));
  }

  private static String words(List<String> words) {
    return words.stream().map(" "::concat).collect(Collectors.joining());
  }
}
