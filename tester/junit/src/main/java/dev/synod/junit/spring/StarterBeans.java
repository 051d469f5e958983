package dev.synod.junit.spring;

import dev.synod.junit.run.LibraryCalls;
import dev.synod.junit.run.RunThreads;
import dev.synod.patterns.schedule.RecurringTasks;
import dev.synod.patterns.task.TaskQueues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * The background work of Synod's own Spring Boot starter: saga recovery, leader elections and task
 * workers. An instance starts it in each run. It starts on real threads only for the ordinary tests
 * of a hunt.
 */
final class StarterBeans {

  private static final String PACKAGE = "dev.synod.spring.";
  private static final String WORKERS = "synod.tasks.workers-enabled";

  private static final Duration LONGEST_TASK = Duration.ofSeconds(20);

  private static final List<String> SIMULATED = List.of("saga.Recoveries", "election.Campaigns");

  /** Housekeeping, which no invariant depends on. */
  private static final List<String> OMITTED = List.of("store.CleanUp", "observation.TaskGauges");

  private final ConfigurableApplicationContext context;
  private final List<Runnable> background = new ArrayList<>();
  private final List<Runnable> stops = new ArrayList<>();
  private final List<RecurringTasks> recurring = new ArrayList<>();
  private final boolean workers;
  private Optional<TaskQueues> tasks = Optional.empty();

  StarterBeans(ConfigurableApplicationContext context) {
    this.context = context;
    this.workers = context.getEnvironment().getProperty(WORKERS, Boolean.class, true);
  }

  /** Workers poll, because the listener for notifications has a real thread of its own. */
  void install() {
    Map<String, Object> values = Map.of(WORKERS, "false", "synod.tasks.notifications", "false");
    context
        .getEnvironment()
        .getPropertySources()
        .addFirst(new MapPropertySource(StarterBeans.class.getName(), values));
  }

  /** The starter adds a real pool beside a HikariCP pool, so it must not recognize one. */
  static boolean isCaller() {
    return StackWalker.getInstance()
        .walk(frames -> frames.anyMatch(frame -> frame.getClassName().startsWith(PACKAGE)));
  }

  /** Returns a bean that does not start with the context, if it would work in the background. */
  Object defer(String name, Object bean) {
    if (bean instanceof TaskQueues queues && name.equals("synodTaskQueues") && workers) {
      background.add(queues::start);
      stops.add(() -> stop(queues));
    }
    if (bean instanceof TaskQueues queues) {
      tasks = Optional.of(queues);
    }
    if (bean instanceof RecurringTasks declared) {
      recurring.add(declared);
    }
    String type = bean.getClass().getName();
    if (!(bean instanceof SmartLifecycle lifecycle) || !type.startsWith(PACKAGE)) {
      return bean;
    }
    if (SIMULATED.contains(type.substring(PACKAGE.length()))) {
      background.add(lifecycle::start);
      stops.add(lifecycle::stop);
    } else if (!OMITTED.contains(type.substring(PACKAGE.length()))) {
      return bean;
    }
    return BeanProxies.proxy(
        bean, call -> call.getMethod().getName().equals("start") ? null : call.proceed());
  }

  /** Returns what starts the background work, in a simulated thread. */
  List<Runnable> background() {
    return background;
  }

  /** A run in which no time passes starts no workers, and must report the schedules too. */
  void beginRun(RunThreads threads) {
    tasks.map(queues -> queues.runtime().store()).ifPresent(LibraryCalls.of(threads)::useTaskStore);
    recurring.forEach(RecurringTasks::noteInSimulation);
  }

  /** Returns the queues that have a worker. A test may switch workers off, or run tasks by hand. */
  List<String> workedQueues() {
    return tasks
        .filter(queues -> workers && queues.manualTime().isEmpty())
        .map(TaskQueues::handled)
        .orElse(List.of());
  }

  void startReally() {
    background.forEach(Runnable::run);
  }

  void stopReally() {
    stops.reversed().forEach(Runnable::run);
  }

  private static void stop(TaskQueues queues) {
    try {
      queues.stop(LONGEST_TASK);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  void requireSimulable() {
    ConfigurableEnvironment environment = context.getEnvironment();
    for (String property : List.of("synod.store.url", "synod.store.file")) {
      if (context.containsBean("synodStore") && environment.containsProperty(property)) {
        throw new IllegalStateException(
            property
                + " names a store that the simulation can neither schedule nor reset. Do not set"
                + " it in this test, so that Synod uses the application's database.");
      }
    }
  }
}
