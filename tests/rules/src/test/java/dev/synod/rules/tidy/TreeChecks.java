package dev.synod.rules.tidy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks that look at several files together. */
final class TreeChecks {
  private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");

  private static final Pattern TEST =
      Pattern.compile("(?m)^\\s*@(Test|ParameterizedTest|RepeatedTest|TestFactory|Simulated)\\b");
  private static final Pattern INHERITED =
      Pattern.compile("(?m)^(public )?(interface|abstract class|@interface) ");

  /** Other tests launch these classes, and expect some of their tests to fail. */
  private static final Pattern LAUNCHED =
      Pattern.compile("(\\w*Cases|FaultyShop|RepairedShop|KilledSimulation)\\.java");

  private TreeChecks() {}

  /** Every package of main code has its manual, in which null is the exception. */
  static List<Finding> manuals(SourceTree tree) {
    Set<String> packages = new TreeSet<>();
    Set<String> documented = new TreeSet<>();
    for (SourceText text : tree.texts()) {
      if (text.isMainJava()) {
        packages.add(text.folder());
        if (isManual(text)) {
          documented.add(text.folder());
        }
      }
    }
    packages.removeAll(documented);
    return packages.stream()
        .map(
            path -> new Finding(path, 0, "no package-info.java that is documented and @NullMarked"))
        .toList();
  }

  /** Links between the documents of the project lead to files that exist. */
  static List<Finding> deadLinks(SourceTree tree) {
    List<Finding> findings = new ArrayList<>();
    for (SourceText text : tree.texts()) {
      if (text.isMarkdown()) {
        for (String target : links(text)) {
          String path = Path.of(text.folder()).resolve(target).normalize().toString();
          if (!path.isEmpty() && !tree.paths().contains(path.replace('\\', '/'))) {
            findings.add(new Finding(text.path(), 0, "the link " + target + " leads nowhere"));
          }
        }
      }
    }
    return findings;
  }

  /** The build runs only classes whose names end in Test, or that inherit from the others. */
  static List<Finding> unselectedTests(SourceTree tree) {
    return tree.texts().stream()
        .filter(text -> text.path().contains("/src/test/java/") && text.name().endsWith(".java"))
        .filter(
            text -> !text.name().endsWith("Test.java") && !LAUNCHED.matcher(text.name()).matches())
        .filter(text -> TEST.matcher(text.text()).find() && !INHERITED.matcher(text.text()).find())
        .map(text -> new Finding(text.path(), 0, "has tests, but its name does not end in Test"))
        .toList();
  }

  private static boolean isManual(SourceText text) {
    return text.name().equals("package-info.java")
        && text.lines().contains("@NullMarked")
        && text.text().startsWith("/**");
  }

  private static List<String> links(SourceText text) {
    Matcher link = LINK.matcher(String.join("\n", TextChecks.prose(text.lines())));
    return link.results()
        .map(result -> result.group(1).replaceFirst("#.*", ""))
        .filter(target -> !target.contains(":"))
        .toList();
  }
}
