package dev.synod.rules.tidy;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds programs that a test requires, but that a new machine would lack. */
final class RequiredTools {
  static final String INSTALLER = "build/launcher/test-programs";

  private static final Pattern REQUIREMENT =
      Pattern.compile("(?m)^ *@RequiresTool\\(\\s*(?:value =)?([^)]*)\\)");
  private static final Pattern WORD = Pattern.compile("[\\w.+-]+");

  /** The installer has lists of PROGRAM:PACKAGE, and functions for single programs. */
  private static final Pattern INSTALLATION =
      Pattern.compile("(?m)^(?:\\w+_packages=['\"]|install_(?=[a-z]+\\(\\)))([^'\"(]*)");

  /** Every Debian system with a checkout has these. */
  private static final Set<String> BASE =
      Set.of("sh", "bash", "git", "flock", "script", "setpriv", "sleep");

  /** One would open the machine to logins, and the other tests the annotation. */
  private static final Set<String> NEVER_INSTALLED = Set.of("sshd", "a-tool-that-nobody-has");

  /** The installer names one program of a package, which brings these along. */
  private static final Map<String, String> COMES_WITH =
      Map.of(
          "kube-scheduler", "kube-apiserver",
          "kubectl", "kube-apiserver",
          "mariadb", "my_print_defaults",
          "mariadb-install-db", "mariadbd",
          "psql", "pg_ctlcluster");

  private RequiredTools() {}

  static List<Finding> notInstalled(SourceTree tree) {
    Set<String> known = new HashSet<>(BASE);
    known.addAll(NEVER_INSTALLED);
    tree.texts().stream()
        .filter(text -> text.path().equals(INSTALLER))
        .flatMap(text -> INSTALLATION.matcher(text.text()).results())
        .flatMap(list -> Pattern.compile("\\s+").splitAsStream(list.group(1)))
        .forEach(entry -> known.add(entry.replaceFirst(":.*", "")));
    List<Finding> findings = new ArrayList<>();
    for (SourceText text : tree.texts().stream().filter(SourceText::isJava).toList()) {
      REQUIREMENT
          .matcher(text.text())
          .results()
          .flatMap(requirement -> WORD.matcher(requirement.group(1)).results())
          .map(MatchResult::group)
          .filter(tool -> !known.contains(COMES_WITH.getOrDefault(tool, tool)))
          .map(tool -> new Finding(text.path(), 0, "requires " + tool + "; add it to " + INSTALLER))
          .forEach(findings::add);
    }
    return findings;
  }
}
