import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.inject.Inject;
import javax.inject.Named;
import org.apache.maven.execution.MavenExecutionRequest;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.lifecycle.internal.GoalTask;
import org.apache.maven.lifecycle.internal.LifecycleModuleBuilder;
import org.apache.maven.lifecycle.internal.ProjectBuildList;
import org.apache.maven.lifecycle.internal.ReactorBuildStatus;
import org.apache.maven.lifecycle.internal.ReactorContext;
import org.apache.maven.lifecycle.internal.TaskSegment;
import org.apache.maven.lifecycle.internal.builder.Builder;
import org.apache.maven.model.Plugin;
import org.apache.maven.model.PluginExecution;
import org.apache.maven.project.MavenProject;

/**
 * A builder for {@code mvn verify} that packages all modules first, and then runs their tests
 * regardless of their dependencies. Maven's own builder does not compile a module before the tests
 * of its dependencies have ended, so the CPUs are idle while these tests wait for a server.
 *
 * <p>The property {@code synod.tests.first} lists the modules whose tests begin first. The class is
 * compiled for Java 11, because Maven 3.8 ignores components in newer class files.
 */
@Named("build-then-test")
public final class BuildThenTest implements Builder {

  private final Builder standard;
  private final LifecycleModuleBuilder modules;

  @Inject
  BuildThenTest(@Named("multithreaded") Builder standard, LifecycleModuleBuilder modules) {
    this.standard = standard;
    this.modules = modules;
  }

  @Override
  public void build(
      MavenSession session,
      ReactorContext reactor,
      ProjectBuildList builds,
      List<TaskSegment> segments,
      ReactorBuildStatus status)
      throws ExecutionException, InterruptedException {
    Map<MavenProject, TaskSegment> tests = new LinkedHashMap<>();
    for (MavenProject project : inTestOrder(session.getProjects())) {
      tests.put(project, postponeTests(project));
    }
    MavenExecutionRequest request = session.getRequest();
    int threads = request.getDegreeOfConcurrency();
    request.setDegreeOfConcurrency(Math.min(threads, Runtime.getRuntime().availableProcessors()));
    standard.build(session, reactor, builds, segments, status);

    // A failed test fails the build, but is no reason to skip the tests of other modules.
    String afterFailure = request.getReactorFailureBehavior();
    request.setReactorFailureBehavior(MavenExecutionRequest.REACTOR_FAIL_NEVER);
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    try {
      List<Callable<Object>> runs = new ArrayList<>();
      tests.forEach((project, goals) ->
          runs.add(
              Executors.callable(
                  () -> modules.buildProject(session.clone(), session, reactor, project, goals))));
      for (Future<Object> run : pool.invokeAll(runs)) {
        run.get();
      }
    } finally {
      pool.shutdown();
      request.setReactorFailureBehavior(afterFailure);
    }
  }

  private static List<MavenProject> inTestOrder(List<MavenProject> projects) {
    List<MavenProject> sorted = new ArrayList<>(projects);
    sorted.sort(Comparator.comparingInt(BuildThenTest::rank));
    return sorted;
  }

  private static int rank(MavenProject project) {
    String first = project.getProperties().getProperty("synod.tests.first", "");
    int index = List.of(first.strip().split("\\s+")).indexOf(project.getArtifactId());
    return index < 0 ? Integer.MAX_VALUE : index;
  }

  /** Unbinds the tests and the checks of the phase verify, and returns them in that order. */
  private static TaskSegment postponeTests(MavenProject project) {
    List<Object> tests = new ArrayList<>();
    List<Object> checks = new ArrayList<>();
    for (Plugin plugin : project.getBuildPlugins()) {
      boolean isTest = plugin.getArtifactId().equals("maven-surefire-plugin");
      for (PluginExecution execution : plugin.getExecutions()) {
        String phase = execution.getPhase();
        if ("verify".equals(phase) || (isTest && !"none".equals(phase))) {
          execution.setPhase("none");
          for (String goal : execution.getGoals()) {
            String task = plugin.getId() + ":" + goal + "@" + execution.getId();
            (isTest ? tests : checks).add(new GoalTask(task));
          }
        }
      }
    }
    tests.addAll(checks);
    return new TaskSegment(false, tests.toArray());
  }
}
