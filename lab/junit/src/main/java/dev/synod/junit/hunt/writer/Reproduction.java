package dev.synod.junit.hunt.writer;

import dev.synod.core.api.Internal;
import dev.synod.junit.SimulatedRun;
import dev.synod.junit.fault.Fault;
import dev.synod.junit.hunt.call.Call;
import dev.synod.junit.hunt.call.EndpointCall;
import dev.synod.junit.hunt.call.Recorded;
import dev.synod.junit.hunt.plan.Script;
import dev.synod.junit.hunt.result.Alarm;
import dev.synod.junit.spring.Instances;
import dev.synod.junit.spring.Simulated;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.context.ApplicationContext;
import org.springframework.test.context.TestPropertySource;
import org.springframework.util.ClassUtils;

/** Writes the script of a finding as a simulated test, in the package of the recorded test. */
@Internal
public final class Reproduction {

  /** Nobody reads a longer test, and the constants of a class file have a limit above this. */
  private static final int LONGEST = 60_000;

  /** The names of local variables, which no field may have. */
  private static final String VARIABLES =
      "run instances one two earlier call token result bean sql connection";

  private static final int FEWEST_SEEDS = 20;

  /** A date, or a number of seconds or milliseconds since 1970. */
  private static final Pattern TIME =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\d|\\b[12]\\d{9}(\\d{3})?L?\\b");

  /**
   * What the hunt knows besides the script.
   *
   * @param ignored the tables and columns that the comparison leaves out
   * @param skipped the beans that a restart leaves out
   * @param secrets the recorded tokens and passwords
   */
  public record Terms(List<String> ignored, List<String> skipped, Collection<String> secrets) {}

  private final Terms terms;
  private final Script script;
  private final ApplicationContext context;
  private final Class<?> recorded;
  private final JavaFile file;
  private final Types types;
  private final Credentials credentials;
  private final String name;

  private Reproduction(Script script, ApplicationContext context, Terms terms) {
    this.terms = terms;
    this.script = script;
    this.context = context;
    this.recorded = ClassUtils.resolveClassName(script.host().test().split("#", 2)[0], null);
    this.file = new JavaFile(recorded.getPackageName());
    this.types = new Types(file);
    this.credentials = new Credentials(file, terms.secrets());
    this.name = className();
  }

  /**
   * Returns the test, unless a part of the script has no faithful form in source code. Call it
   * while the application is in the script's state, because it reads the stubs of the mocks.
   */
  public static Optional<Alarm.Source> of(Script script, ApplicationContext context, Terms terms) {
    try {
      return Optional.of(new Reproduction(script, context, terms).write());
    } catch (RuntimeException | LinkageError unwritable) {
      // Reading a recorded object runs the application's code, which must not cost the finding.
      return Optional.empty();
    }
  }

  private Alarm.Source write() {
    List.of(VARIABLES.split(" ", -1)).forEach(file::reserve);
    file.type(file.qualified(name));
    Fixture fixture = new Fixture(types, recorded);
    fixture.writeMembers();
    // The requests come first, so that the rows and the stubs can use their constants.
    Users users = new Users(types, new Values(types, credentials::sent), fixture, context);
    Block steps = new Steps(script, users, credentials).write(terms.ignored());
    Stubs stubs =
        new Stubs(
            types,
            new Values(types, credentials::stored),
            fixture,
            script.sources().stream().map(Recorded::partners).toList());
    Block http = new Block(2);
    stubs.writeHttp(http);
    Block given = new Block(2);
    new Inserts(types, credentials, fixture, context).write(script.sources(), given);
    List<String> open = new ArrayList<>();
    List<Class<?>> remote = stubs.writeMocks(context, given, open);
    Block checks = new Block(2);
    List<String> todo = new ArrayList<>(credentials.declare(checks));
    for (String task : open) {
      todo.add(task);
      checks.statement(
          Code.call(file.method(JavaFile.ASSERTIONS, "fail"), Code.text("Todo: " + task)));
    }
    writeMethods(checks.add(given), http.gap().add(steps));
    fixture.writeAnnotations(name);
    startListeners();
    file.annotations.line(Code.call("@" + types.name(Simulated.class), settings(remote)));
    String description =
        "Reproduces a finding of synod hunt: %s. The rows and the calls come from %s."
            .formatted(
                script.trial().title(),
                script.host().test().replaceFirst(".*\\.", "").replaceAll("[#$]", "."));
    String text = file.text(description, "class " + name + fixture.extension());
    if (text.length() > LONGEST || credentials.occurIn(String.join("", file.annotations.lines()))) {
      throw new Unwritable("the test is too long, or its annotations contain a secret");
    }
    return new Alarm.Source(file.qualified(name), recorded.getName(), text, List.copyOf(todo));
  }

  private void writeMethods(Block setUp, Block test) {
    if (!setUp.lines().isEmpty()) {
      file.setUp
          .gap()
          .line("@" + file.type("org.junit.jupiter.api.BeforeEach"))
          .braces("void " + file.name("setUp") + "() throws Exception", body -> body.add(setUp));
    }
    String parameters = types.name(SimulatedRun.class) + " run";
    if (test.lines().stream().anyMatch(line -> line.contains("instances.get("))) {
      parameters += ", " + types.name(Instances.class) + " instances";
    }
    String method =
        switch (script.trial().kind()) {
          case RACE -> "behavesLikeASerialOrder";
          case CRASH -> "aFaultLeavesNoPartialResult";
          case REDELIVERY -> "aMessageTakesEffectOnce";
          case RETRY -> "aRetryTakesEffectOnce";
          case REFUSAL -> "aFailureLeavesNothing";
        };
    file.tests
        .line("@" + file.type("org.junit.jupiter.api.Test"))
        .braces(
            "void %s(%s) throws Exception".formatted(method, parameters), body -> body.add(test));
  }

  /** A hunt delivers to the listeners that ordinary tests switch off, but a simulated test not. */
  private void startListeners() {
    List<Code> properties =
        Stream.of(
                "kafka.listener",
                "rabbitmq.listener.simple",
                "rabbitmq.listener.direct",
                "jms.listener")
            .map(each -> "spring." + each + ".auto-startup")
            .filter(each -> "false".equals(context.getEnvironment().getProperty(each)))
            .map(each -> Code.text(each + "=true"))
            .toList();
    if (!properties.isEmpty()) {
      file.annotations.line(
          Code.call(
              "@" + types.name(TestPropertySource.class),
              Types.attributes(properties).after("properties =")));
    }
  }

  private List<Code> settings(List<Class<?>> remote) {
    List<Code> settings = new ArrayList<>();
    settings.add(Code.of("seeds = " + Math.max(FEWEST_SEEDS, 2 * script.seeds())));
    if (script.trial().instances() > 1) {
      settings.add(Code.of("instances = " + script.trial().instances()));
    }
    if (!script.faults().isEmpty()) {
      List<Code> faults =
          script.faults().stream()
              .map(each -> Code.of(types.name(Fault.class) + "." + each.name()))
              .toList();
      settings.add(Types.attributes(faults).after("faults ="));
    }
    settings.add(Code.of("faultLimit = " + (script.faults().isEmpty() ? 0 : 1)));
    if (!remote.isEmpty()) {
      settings.add(
          Types.attributes(remote.stream().map(types::literal).toList()).after("remote ="));
    }
    if (script.faults().contains(Fault.CRASH) && !terms.skipped().isEmpty()) {
      List<Code> beans = terms.skipped().stream().map(Code::text).toList();
      settings.add(Types.attributes(beans).after("skipOnRestart ="));
    }
    if (TIME.matcher(file.body()).find()) {
      var start = script.host().before().time().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
      settings.add(Code.of("start = \"" + start + "\""));
    }
    return settings;
  }

  private String className() {
    String operations =
        script.sources().stream()
            .map(each -> words(each.call()))
            .distinct()
            .collect(Collectors.joining("And"));
    String kind = JavaFile.capitalized(script.trial().kind().name().toLowerCase(Locale.ROOT));
    // The build may give the tests of another suffix a database that those with Test lack.
    String suffix = recorded.getNestHost().getSimpleName().endsWith("IT") ? "IT" : "Test";
    return operations.substring(0, Math.min(operations.length(), 60)) + kind + suffix;
  }

  private static String words(Call call) {
    return JavaFile.capitalized(
        call instanceof EndpointCall endpoint
            ? endpoint.content().method().toLowerCase(Locale.ROOT)
                + endpoint.route().replaceAll("\\{[^/]*}|/(api|v\\d+)(?=/)", "")
            : call.name());
  }
}
