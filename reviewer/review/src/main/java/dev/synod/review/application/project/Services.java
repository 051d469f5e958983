package dev.synod.review.application.project;

import dev.synod.review.source.Node;
import dev.synod.review.source.SourceFile;
import dev.synod.review.source.Sources;
import dev.synod.review.spring.ProductionSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the services among the files of a review. */
public final class Services {

  private static final Set<String> BUILD_FILES =
      Set.of(
          "pom.xml", "build.gradle", "build.gradle.kts", "settings.gradle", "settings.gradle.kts");
  private static final Pattern NOT_PRODUCTION =
      Pattern.compile(
          "(^|/)(buildSrc|build-logic|\\.mvn|(build|target)/generated[\\w-]*|archetype-resources"
              + "|src/(test[\\w-]*|[\\w-]+(Test|-test)s?|it|e2e|jmh|gatling|generated))/");
  private static final Pattern OUTPUT = Pattern.compile("(build|target|out|bin)/");

  private final Sources sources;
  private final Map<Path, BuildModule> modules = new TreeMap<>();
  private final Map<BuildModule, List<BuildModule>> required = new HashMap<>();
  private final Map<BuildModule, SchemaFiles> schemas = new HashMap<>();

  private Services(Sources sources) {
    this.sources = sources;
    filesByModule()
        .forEach((directory, files) ->
            modules.put(directory, new BuildModule(directory, files, modules)));
    Map<String, List<BuildModule>> byName = new HashMap<>();
    for (BuildModule module : modules.values()) {
      module
          .references()
          .forEach(name -> byName.computeIfAbsent(name, key -> new ArrayList<>()).add(module));
    }
    modules.values().forEach(module -> required.put(module, module.requiredAmong(byName)));
  }

  /** Returns the services, ordered by directory. */
  public static List<Service> in(Sources sources) {
    return sources.all().stream().anyMatch(BuildModule::isCode)
        ? new Services(sources).all()
        : List.of();
  }

  /** A module has a build file or {@code src/main}, or else is the reviewed directory. */
  private Map<Path, List<SourceFile>> filesByModule() {
    Set<Path> roots = new HashSet<>();
    Map<Path, List<SourceFile>> byDirectory = new TreeMap<>();
    for (SourceFile file : sources.all()) {
      Path directory = file.directory().toAbsolutePath().normalize();
      byDirectory.computeIfAbsent(directory, key -> new ArrayList<>()).add(file);
      if (BUILD_FILES.contains(file.name())) {
        roots.add(directory);
      }
    }
    Map<Path, List<SourceFile>> byModule = new TreeMap<>();
    byDirectory.forEach((directory, files) -> {
      String relative = sources.relative(directory);
      List<Path> within =
          outward(directory)
              .limit(relative.isEmpty() ? 1 : Path.of(relative).getNameCount() + 1L)
              .toList();
      Path module =
          within.stream()
              .filter(
                  each -> roots.contains(each) || directory.startsWith(each.resolve("src/main")))
              .findFirst()
              .orElse(within.getLast());
      if (!NOT_PRODUCTION.matcher(relative + "/").find()
          && !(roots.contains(module)
              && OUTPUT.matcher(BuildModule.below(module, files.getFirst())).lookingAt())) {
        byModule.computeIfAbsent(module, key -> new ArrayList<>()).addAll(files);
      }
    });
    return byModule;
  }

  private static Stream<Path> outward(Path directory) {
    return Stream.iterate(directory, Objects::nonNull, Path::getParent);
  }

  /** Returns a module, followed by the modules on which it depends directly or indirectly. */
  private List<BuildModule> classPath(BuildModule module) {
    List<BuildModule> found = new ArrayList<>(List.of(module));
    for (int i = 0; i < found.size(); i++) {
      required.getOrDefault(found.get(i), List.of()).stream()
          .filter(each -> !found.contains(each))
          .forEach(found::add);
    }
    return found;
  }

  private List<Service> all() {
    List<List<BuildModule>> groups = new ArrayList<>();
    modules.values().stream()
        .filter(BuildModule::isApplication)
        .forEach(each -> groups.add(classPath(each)));
    Set<BuildModule> used = new HashSet<>();
    groups.forEach(used::addAll);
    // A library omits the modules of applications, which would be judged without their settings.
    Set<BuildModule> ofApplications = Set.copyOf(used);
    for (List<BuildModule> library :
        modules.values().stream()
            .filter(each -> !each.code.isEmpty())
            .map(this::classPath)
            .sorted(Comparator.comparingInt(each -> -each.size()))
            .toList()) {
      if (!used.contains(library.getFirst())) {
        groups.add(library.stream().filter(each -> !ofApplications.contains(each)).toList());
        used.addAll(library);
      }
    }
    groups.sort(Comparator.comparing(group -> group.getFirst().directory));
    List<List<String>> names = groups.stream().map(this::names).toList();
    List<String> claimed =
        names.stream().flatMap(each -> each.stream().map(BuildModule::plain).distinct()).toList();
    List<Deployment> deployments = Deployment.in(sources);
    Map<String, Service> services = new LinkedHashMap<>();
    for (List<BuildModule> group : groups) {
      List<String> own =
          names.get(services.size()).stream()
              .filter(name -> Collections.frequency(claimed, BuildModule.plain(name)) == 1)
              .toList();
      String name = own.isEmpty() ? "application" : own.getFirst();
      name += services.containsKey(name) ? "#" + (services.size() + 1) : "";
      Set<String> plain = own.stream().map(BuildModule::plain).collect(Collectors.toSet());
      services.put(
          name,
          service(name, group, Deployment.named(plain, groups.size() == 1, deployments), used));
    }
    return List.copyOf(services.values());
  }

  /** Returns the names by which a service may be known, the most telling first. */
  private List<String> names(List<BuildModule> group) {
    String path = sources.relative(group.getFirst().directory);
    return Stream.of(
            settings(group.subList(0, 1), Map.of()).first("spring.application.name").orElse(""),
            group.getFirst().artifact(),
            path.replaceFirst(".*/", ""),
            path.replace('/', '-'))
        .filter(name -> name.matches("\\p{Alnum}[\\w.-]*"))
        .toList();
  }

  private static ProductionSettings settings(List<BuildModule> group, Map<String, Node> variables) {
    return new ProductionSettings(
        group.stream().flatMap(BuildModule::settings).toList(), variables);
  }

  private Service service(
      String name,
      List<BuildModule> group,
      Optional<Deployment> deployment,
      Set<BuildModule> used) {
    BuildModule main = group.getFirst();
    SourceFile file = main.code.getFirst();
    ProductionSettings settings =
        settings(group, deployment.map(Deployment::variables).orElse(Map.of()));
    // Scripts outside of all services, as in a top-level directory, may belong to any service.
    List<SchemaFiles> scripts =
        modules.values().stream()
            .filter(each -> group.contains(each) || !used.contains(each))
            .map(each -> schemas.computeIfAbsent(each, key -> new SchemaFiles(key.files)))
            .toList();
    return new Service(
        name,
        file.path()
            .resolve(file.path().toAbsolutePath().normalize().relativize(main.directory))
            .normalize(),
        group.stream().flatMap(each -> each.code.stream()).toList(),
        main.bootVersion(),
        new TreeSet<>(group.stream().flatMap(each -> each.dependencies().stream()).toList()),
        settings.profiles(),
        new Service.Properties() {
          @Override
          public Optional<String> first(String... keys) {
            return settings.first(keys);
          }

          @Override
          public List<String> sectionsOf(String key) {
            return settings.sectionsOf(key);
          }
        },
        deployment.flatMap(Deployment::count),
        SchemaFiles.combine(scripts));
  }
}
