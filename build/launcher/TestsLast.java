import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.inject.Inject;
import javax.inject.Named;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.lifecycle.internal.GoalTask;
import org.apache.maven.lifecycle.internal.LifecycleExecutionPlanCalculator;
import org.apache.maven.lifecycle.internal.LifecycleModuleBuilder;
import org.apache.maven.lifecycle.internal.LifecycleTask;
import org.apache.maven.lifecycle.internal.ProjectBuildList;
import org.apache.maven.lifecycle.internal.ProjectSegment;
import org.apache.maven.lifecycle.internal.ReactorBuildStatus;
import org.apache.maven.lifecycle.internal.ReactorContext;
import org.apache.maven.lifecycle.internal.TaskSegment;
import org.apache.maven.lifecycle.internal.builder.Builder;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.project.MavenProject;

/**
 * A builder for Maven that packages all modules, and then runs their remaining phases up to {@code
 * verify} independently of each other. Maven's own builder starts a module only when the tests of
 * its dependencies have ended, which leaves CPUs idle while one slow module runs.
 *
 * <p>It is used with the goal {@code package} and the profile {@code tests-last}, which moves
 * Surefire behind that phase.
 */
@Named("tests-last")
public final class TestsLast implements Builder {

  private static final Set<String> AFTER_PACKAGE =
      Set.of("pre-integration-test", "integration-test", "post-integration-test", "verify");

  private final Builder standard;
  private final LifecycleExecutionPlanCalculator plans;
  private final LifecycleModuleBuilder modules;

  @Inject
  public TestsLast(
      @Named("multithreaded") Builder standard,
      LifecycleExecutionPlanCalculator plans,
      LifecycleModuleBuilder modules) {
    this.standard = standard;
    this.plans = plans;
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
    standard.build(session, reactor, builds, segments, status);

    // The modules that depend on most others have the longest tests. They begin first, so that the
    // run ends with short ones.
    List<Callable<Void>> tests = new ArrayList<>();
    for (ProjectSegment build : builds.getByTaskSegment(segments.getLast())) {
      if (!status.isHaltedOrBlacklisted(build.getProject())) {
        tests.addFirst(() -> {
          MavenProject project = build.getProject();
          TaskSegment goals = goalsAfterPackage(build.getSession(), project);
          modules.buildProject(build.getSession(), session, reactor, project, goals);
          // The summary reads this line, and then prints the module's result.
          Path root = Path.of(session.getExecutionRootDirectory());
          System.out.println("tested " + root.relativize(project.getBasedir().toPath()));
          return null;
        });
      }
    }
    int threads = session.getRequest().getDegreeOfConcurrency();
    try (ExecutorService executor = Executors.newFixedThreadPool(threads)) {
      for (Future<Void> test : executor.invokeAll(tests)) {
        test.get();
      }
    }
  }

  /** Names each execution as a goal, because a phase would repeat all earlier phases. */
  private TaskSegment goalsAfterPackage(MavenSession session, MavenProject project)
      throws Exception {
    List<MojoExecution> executions =
        plans
            .calculateExecutionPlan(session, project, List.of(new LifecycleTask("verify")), false)
            .getMojoExecutions();
    return new TaskSegment(
        false,
        executions.stream()
            .filter(execution -> AFTER_PACKAGE.contains(execution.getLifecyclePhase()))
            .map(TestsLast::goal)
            .toArray());
  }

  private static GoalTask goal(MojoExecution execution) {
    String plugin = execution.getPlugin().getKey() + ":" + execution.getVersion();
    return new GoalTask(plugin + ":" + execution.getGoal() + "@" + execution.getExecutionId());
  }
}
