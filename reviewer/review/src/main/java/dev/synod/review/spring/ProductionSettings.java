package dev.synod.review.spring;

import dev.synod.design.document.DocumentException;
import dev.synod.review.source.Environments;
import dev.synod.review.source.Node;
import dev.synod.review.source.SourceFile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The properties with which an application probably runs in production. */
public final class ProductionSettings {

  private final List<Profile> parts = new ArrayList<>();
  private final Set<String> selected = new TreeSet<>();
  private final Profile effective;

  /**
   * Reads the settings. Unless a profile is selected, the one that is named for production applies.
   *
   * @param classPath the resources; as on a class path, the first file of each name counts
   * @param variables the environment variables, which override the files
   */
  public ProductionSettings(List<SourceFile> classPath, Map<String, Node> variables) {
    Map<String, SourceFile> files = new TreeMap<>();
    classPath.forEach(file -> files.putIfAbsent(file.name(), file));
    files.values().stream()
        .filter(file -> SpringApplications.hasStandardName(file.path()))
        .forEach(file -> parts.addAll(0, parse(file)));
    Profile environment = Profile.ofVariables(variables);
    parts.add(environment);
    Profile base = SpringApplications.merged(parts, List.of(""));
    for (String imported : SpringApplications.names(base, "spring.config.import")) {
      Optional.ofNullable(files.get(imported.replaceFirst("^(optional:)?(classpath:)?(.*/)?", "")))
          .ifPresent(file -> parts.addAll(parse(file)));
    }
    List<String> active = SpringApplications.activeNames(parts, "");
    Optional<String> production =
        Stream.concat(
                parts.stream().map(Profile::name),
                base.keys("spring\\.profiles\\.group\\..*").stream()
                    .map(key -> key.substring(key.lastIndexOf('.') + 1)))
            .filter(name -> name.matches("[\\w-]+") && Environments.isProduction(name))
            .min(Comparator.comparingInt(String::length));
    Predicate<String> plausible =
        name -> name.matches("[\\w.-]*") && Environments.mayBeProduction(name);
    if (base.first("spring.profiles.active").isPresent()
        && active.stream().allMatch(plausible)
        && (environment.first("spring.profiles.active").isPresent()
            || production.map(active::contains).orElse(true))) {
      active.stream().filter(name -> !name.isEmpty()).forEach(selected::add);
    } else {
      active = SpringApplications.activeNames(parts, production.orElse("default"));
    }
    effective = SpringApplications.merged(parts, active);
  }

  private static List<Profile> parse(SourceFile file) {
    try {
      return Profile.parse(file.path(), file.text());
    } catch (DocumentException reportedBySpringFiles) {
      return List.of();
    }
  }

  /** Returns the active profiles, or nothing unless those of production are selected. */
  public Set<String> profiles() {
    return Collections.unmodifiableSet(selected);
  }

  /** Returns the first value that is set, with {@code ?} for what only the deployment knows. */
  public Optional<String> first(String... keys) {
    return effective.first(keys).map(value -> value.text().replace(Profile.UNKNOWN, "?"));
  }

  /** Returns the keys of the sections directly below a key. */
  public List<String> sectionsOf(String key) {
    return effective.keys(Pattern.quote(Profile.relaxed(key)) + "\\.[^.]+\\.[^.]+").stream()
        .map(each -> each.substring(0, each.lastIndexOf('.')))
        .distinct()
        .toList();
  }
}
