package dev.synod.rules;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.GeneralCodingRules.ACCESS_STANDARD_STREAMS;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;

/** How the code is cut into modules and packages, and what they are called. */
final class StructureRules {

  /** Each module, and those that it may use besides itself. */
  private static final Map<String, List<String>> MODULES = modules();

  /** The parts of the advisor. Each may use only those after it. */
  private static final List<String> ADVISOR_PARTS =
      List.of("advice", "plan", "system", "database", "evaluation", "needs", "prediction");

  /** Modules that run wherever a JVM does, with nothing beside them on the class path. */
  private static final List<String> BARE =
      List.of("core", "time", "partitioning", "protocols", "checker", "simulator", "patterns");

  /** Modules that talk to a human. */
  private static final List<String> TALKATIVE = List.of("cli", "bench", "testing");

  private StructureRules() {}

  static List<Rule> all() {
    return List.of(
        new Rule("cycles", StructureRules::noPackageCycles),
        new Rule("directions", StructureRules::moduleDirections),
        new Rule("parts", StructureRules::advisorParts),
        new Rule("dependencies", StructureRules::noRuntimeDependencies),
        new Rule("names", StructureRules::namesSayWhatAClassDoes),
        new Rule("layers", StructureRules::packagesAreNamedByFeature),
        new Rule("locks", StructureRules::noSynchronizedMethods),
        new Rule("providers", StructureRules::onlyTheServiceLoaderInitializesAProvider),
        new Rule("streams", StructureRules::onlyTheCommandTalks));
  }

  private static Map<String, List<String>> modules() {
    Map<String, List<String>> uses = new LinkedHashMap<>();
    uses.put("testing", List.of());
    uses.put("core", List.of());
    uses.put("time", List.of("core"));
    uses.put("partitioning", List.of("core"));
    uses.put("design", List.of("core"));
    uses.put("engines", List.of("core", "design"));
    uses.put("protocols", List.of("core", "time", "partitioning"));
    uses.put("checker", List.of("core"));
    uses.put("simulator", List.of("core"));
    uses.put("patterns", List.of("core", "time"));
    uses.put("stores", List.of("core", "patterns"));
    uses.put("replicas", List.of("patterns"));
    uses.put("micrometer", List.of("core", "patterns", "replicas"));
    uses.put("kafka", List.of("core", "patterns"));
    uses.put("prover", List.of("core", "time", "protocols", "simulator", "checker", "patterns"));
    uses.put("proof", List.of("core", "design", "simulator", "checker", "prover", "patterns"));
    uses.put("solvers", List.of("design"));
    uses.put("advisor", List.of("core", "design", "engines", "partitioning", "solvers"));
    uses.put("deployment", List.of("core", "design", "engines"));
    uses.put("inspection", List.of("core", "stores", "engines"));
    uses.put(
        "rehearsal",
        List.of("core", "design", "engines", "checker", "patterns", "deployment", "inspection"));
    uses.put("findings", List.of("design", "engines", "deployment", "report"));
    uses.put("review", List.of("core", "design", "engines", "inspection", "report", "findings"));
    uses.put("report", List.of("core"));
    uses.put("pages", List.of("core", "partitioning", "design", "engines", "advisor", "report"));
    uses.put("agent", List.of());
    uses.put("junit", List.of("core", "agent", "checker", "simulator", "report", "patterns"));
    uses.put(
        "driver", List.of("core", "design", "engines", "report", "findings", "review", "junit"));
    uses.put("mcp", List.of("design"));
    uses.put("cli", below(uses));
    uses.put("fixtures", List.of("testing"));
    uses.put("spring", List.of("core", "patterns", "stores", "replicas", "micrometer", "kafka"));
    uses.put("bench", below(uses));
    uses.put("clients", List.of());
    return uses;
  }

  private static List<String> below(Map<String, List<String>> uses) {
    List<String> modules = new ArrayList<>(uses.keySet());
    modules.remove("testing");
    return modules;
  }

  private static ArchRule noPackageCycles(String root) {
    return slices().matching(root + ".(**)").should().beFreeOfCycles();
  }

  /** Also finds packages of a module that the table does not have. */
  private static ArchRule moduleDirections(String root) {
    LayeredArchitecture modules =
        layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .withOptionalLayers(true)
            .ensureAllClassesAreContainedInArchitectureIgnoring(
                resideOutsideOfPackages(root, root + ".."));
    for (String module : MODULES.keySet()) {
      modules = modules.layer(module).definedBy(root + "." + module + "..");
    }
    for (Map.Entry<String, List<String>> module : MODULES.entrySet()) {
      String[] used = module.getValue().toArray(String[]::new);
      modules =
          used.length == 0
              ? modules.whereLayer(module.getKey()).mayNotAccessAnyLayer()
              : modules.whereLayer(module.getKey()).mayOnlyAccessLayers(used);
    }
    return modules;
  }

  /** Also finds packages of the advisor that are in none of its parts. */
  private static ArchRule advisorParts(String root) {
    String advisor = root + ".advisor";
    LayeredArchitecture parts =
        layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .withOptionalLayers(true)
            .ensureAllClassesAreContainedInArchitectureIgnoring(
                resideOutsideOfPackages(advisor + ".*.."))
            // The notes on engines carry their remedies, and a model resolves a user's spellings.
            .ignoreDependency(simpleName("EngineNotes"), simpleName("Relaxations"))
            .ignoreDependency(simpleName("CallModels"), simpleName("ClientSettings"));
    for (String part : ADVISOR_PARTS) {
      parts = parts.layer(part).definedBy(advisor + "." + part + "..");
    }
    for (int index = 0; index < ADVISOR_PARTS.size(); index++) {
      String[] allowed = ADVISOR_PARTS.subList(index, ADVISOR_PARTS.size()).toArray(String[]::new);
      parts = parts.whereLayer(ADVISOR_PARTS.get(index)).mayOnlyAccessLayers(allowed);
    }
    return parts;
  }

  private static ArchRule noRuntimeDependencies(String root) {
    return classes()
        .that(resideInAnyPackage(packagesOf(root, BARE)))
        .should()
        .onlyDependOnClassesThat(resideInAnyPackage(root + "..", "java..", "org.jspecify.."))
        .because("a library that brings nothing along can be put into any service");
  }

  private static ArchRule namesSayWhatAClassDoes(String root) {
    return noClasses()
        .that()
        .resideInAPackage(root + "..")
        .should()
        .haveNameMatching(".*(Impl|Utils?|Helpers?|Managers?)(\\$.*)?")
        .because("such a name fits any class");
  }

  private static ArchRule packagesAreNamedByFeature(String root) {
    return noClasses()
        .that()
        .resideInAPackage(root + "..")
        .should()
        .resideInAnyPackage(
            "..impl..",
            "..util..",
            "..utils..",
            "..helper..",
            "..helpers..",
            "..common..",
            "..model..",
            "..internal..",
            "..manager..",
            "..managers..",
            "..exception..")
        .because("packages are cut by feature, and what is hidden is package-private");
  }

  private static ArchRule noSynchronizedMethods(String root) {
    return methods()
        .that()
        .areDeclaredInClassesThat()
        .resideInAPackage(root + "..")
        .should()
        .notHaveModifier(JavaModifier.SYNCHRONIZED)
        .because("a ReentrantLock does not pin virtual threads on JDK 21");
  }

  /**
   * The JVM initializes an interface with default methods as part of each class that implements the
   * interface. Error Prone finds such cycles, but not through a {@link ServiceLoader}.
   */
  private static ArchRule onlyTheServiceLoaderInitializesAProvider(String root) {
    return noClasses()
        .that()
        .resideInAPackage(root + "..")
        .should()
        .accessTargetWhere(
            describe(
                "the target is a provider that its own interface loads",
                access ->
                    isLoadedByItsInterface(access.getTargetOwner())
                        && !access.getOriginOwner().equals(access.getTargetOwner())))
        .because("two threads that initialize the provider and the interface would deadlock");
  }

  private static boolean isLoadedByItsInterface(JavaClass type) {
    return !type.isAnonymousClass()
        && type.getAllRawInterfaces().stream()
            .filter(service -> service.getStaticInitializer().isPresent())
            .flatMap(service -> service.getMethodCallsFromSelf().stream())
            .anyMatch(call -> call.getTargetOwner().isEquivalentTo(ServiceLoader.class));
  }

  private static ArchRule onlyTheCommandTalks(String root) {
    return noClasses()
        .that()
        .resideInAPackage(root + "..")
        .and(resideOutsideOfPackages(packagesOf(root, TALKATIVE)))
        // A passing simulation reports its coverage, and a test's output is where that is read.
        .and()
        .doNotHaveFullyQualifiedName(root + ".junit.Simulation")
        // An agent that throws aborts the JVM, and logging is not configured when it starts.
        .and()
        .doNotHaveFullyQualifiedName(root + ".agent.Agent")
        // This is the main class of a JVM whose output is the log of a hunt.
        .and()
        .doNotHaveFullyQualifiedName(root + ".junit.hunt.launch.Launch")
        .should(ACCESS_STANDARD_STREAMS)
        .orShould()
        .callMethod(System.class, "exit", int.class)
        .because("a library returns what it has to say, and never ends its caller's process");
  }

  /** Patterns for everything in these modules. */
  static String[] packagesOf(String root, List<String> modules) {
    return modules.stream().map(module -> root + "." + module + "..").toArray(String[]::new);
  }
}
