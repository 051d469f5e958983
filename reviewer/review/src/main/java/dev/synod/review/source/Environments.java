package dev.synod.review.source;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Knows the usual names of environments. */
public final class Environments {

  private static final String PRODUCTION = "(?<!pre-|pre_|non-|non_)(prod|production|prd)";
  private static final String OTHER =
      "(pre|non)[-_]?prod(uction)?|staging|stage|stg|uat|qa|test(s|ing)?|dev|develop(ment)?"
          + "|sandbox|preview|local|demo|examples?|samples?|ci|e2e";
  private static final Pattern PRODUCTION_WORD = word(PRODUCTION);
  private static final Pattern OTHER_WORD = word(OTHER);
  private static final Pattern OTHER_DIRECTORY = Pattern.compile("(?i)(" + OTHER + ")\\d*");

  /** These words also describe other things, as in {@code db-local-storage.yaml}. */
  private static final Pattern INNER_WORD =
      Pattern.compile("(?i)(?<=[-_])(local|test|demo|preview|ci|sample|example)(?=[-_])");

  /** The directories below these are packages, such as {@code com/example}. */
  private static final Pattern PACKAGES =
      Pattern.compile("(src/main/(?:java|kotlin|scala|groovy)|/(?:com|org)(?=/example/))/.*/");

  /** A cluster with a directory for each namespace keeps its real developer tools in these. */
  private static final Pattern NAMESPACE =
      Pattern.compile(
          "(kubernetes/(?:[^/]+/)?(?:apps|namespaces)/)(?:dev|development|ci)/(?=[^/]+/)");

  /** Where directories stand for environments, {@code shop-staging} is no staging area for data. */
  private static final Pattern QUALIFIED_DIRECTORY =
      Pattern.compile(
          "(?i)(?<![^/])((?:accounts|envs?|environments|clusters|overlays)/)[^/]+?[-_]"
              + "((?:pre|non)[-_]?prod|staging|stage|stg|uat|qa|dev|development|sandbox)(?=/)");

  private static final Pattern COPY = Pattern.compile("(?i)(.+)([-_])(test|staging|dev)");

  private Environments() {}

  private static Pattern word(String alternatives) {
    return Pattern.compile("(?i)(?<![a-z])(" + alternatives + ")\\d*(?![a-z])");
  }

  /** Returns false only if the name shows that the environment is another one. */
  public static boolean mayBeProduction(String name) {
    return isProduction(name) || !OTHER_WORD.matcher(name).find();
  }

  /**
   * Returns whether a path is in a hidden directory of another environment, such as {@code .dev}.
   * {@link #of} ignores such directories, because its result is a part of released IDs.
   */
  public static boolean isHiddenOutsideProduction(String path) {
    String visible = path.replaceAll("(?<![^/])\\.(?=\\w[^/]*/)", "");
    return !visible.equals(path) && !mayBeProduction(of(visible));
  }

  /** Returns the ID that a store has in all of its environments. */
  public static String withoutSuffix(String id, String environment) {
    String suffix = "@" + environment;
    return id.endsWith(suffix) ? id.substring(0, id.length() - suffix.length()) : id;
  }

  /** Returns whether the name shows which kind of environment it is. */
  public static boolean isUsual(String name) {
    return isProduction(name) || !mayBeProduction(name);
  }

  public static boolean isProduction(String name) {
    return PRODUCTION_WORD.matcher(name).find();
  }

  /**
   * Returns the environment of a directory in a copy such as {@code shop-test}, or an empty string.
   * Only {@code shop} or {@code shop-prod} beside it tells a copy from a tool such as {@code
   * load-test}.
   */
  public static String ofCopy(Sources sources, Path directory) {
    if (isProduction(sources.relative(directory))) {
      return "";
    }
    for (Path each = directory.toAbsolutePath().normalize();
        each != null && !sources.relative(each).isEmpty();
        each = each.getParent()) {
      Matcher copy = COPY.matcher(String.valueOf(each.getFileName()));
      if (copy.matches()
          && Stream.of("", copy.group(2) + "prod", copy.group(2) + "production")
              .map(copy.group(1)::concat)
              .map(each::resolveSibling)
              .anyMatch(original -> sources.list(original).isPresent())) {
        return copy.group(3);
      }
    }
    return "";
  }

  /** The same as {@link #of}, for a file of values, whose name may be just {@code dev.json}. */
  public static String ofValues(String path) {
    return of(path.replaceFirst("[^/]*$", "x-$0"));
  }

  /**
   * Returns the environment that a path suggests, or an empty string. A store that is taken for one
   * of another environment can pass a gate unjudged, so only a directory's whole name says so:
   * {@code test-results/db.yaml} is a part of an application.
   *
   * @param path relative to the reviewed directory, with forward slashes
   */
  public static String of(String path) {
    String plain = QUALIFIED_DIRECTORY.matcher(path).replaceFirst("$1$2");
    List<String> parts =
        List.of(
            PACKAGES
                .matcher(NAMESPACE.matcher(plain).replaceFirst("$1"))
                .replaceFirst("$1/")
                .split("/", -1));
    String name = INNER_WORD.matcher(parts.getLast()).replaceAll("");
    return List.of(path.split("/", -1)).reversed().stream()
        .flatMap(part -> PRODUCTION_WORD.matcher(part).results().map(MatchResult::group))
        .findFirst()
        .or(() ->
            Stream.concat(
                    Stream.of(name.split("[._-]", -1)).skip(1), parts.reversed().stream().skip(1))
                .filter(OTHER_DIRECTORY.asMatchPredicate())
                .findFirst())
        .orElse("");
  }
}
