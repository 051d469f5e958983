package dev.synod.spring.operation;

import static dev.synod.spring.operation.Problem.counted;
import static dev.synod.spring.operation.Problem.time;

import dev.synod.patterns.queue.Pause;
import dev.synod.patterns.queue.QueueStatistics;
import dev.synod.patterns.queue.SurveyedTask;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskSurvey;
import dev.synod.patterns.queue.TaskSurvey.BlockedKey;
import dev.synod.patterns.queue.TaskSurvey.Found;
import dev.synod.patterns.task.TaskProblem;
import dev.synod.spring.observation.TaskProblems;
import dev.synod.spring.operation.Problem.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides what is wrong with one queue.
 *
 * @param counts empty if the tasks have not been counted
 * @param rest how long a worker can wait for its poll or its rate limit; empty if this instance has
 *     no handler for the queue, and so does not know
 * @param wasPaused whether the queue was paused a moment ago, so that its workers may not know yet
 * @param local the problems that this instance has with the tasks of all queues
 */
record QueueDiagnosis(
    TaskSurvey.Queue queue,
    Optional<QueueStatistics> counts,
    Optional<Pause> pause,
    Optional<Duration> rest,
    boolean wasPaused,
    List<TaskProblems> local) {

  /** Many times the default poll interval. */
  static final Duration UNATTENDED = Duration.ofSeconds(10);

  private static final Duration OLD = Duration.ofMinutes(5);

  /** More than the error of a claim's time, and less than a handler takes to count as stuck. */
  private static final Duration MARGIN = Duration.ofSeconds(1);

  List<Problem> problems() {
    List<Problem> found = new ArrayList<>();
    pause.map(this::paused).or(this::noWorker).ifPresent(found::add);
    Stream.of(stuck(), slow(), expired(), failing(), blocked(), dead())
        .forEach(problem -> problem.ifPresent(found::add));
    return found.isEmpty() ? oldBacklog().stream().toList() : found;
  }

  /** Returns whether the survey has left out tasks that could be failing, stuck or blocking. */
  boolean isPartial() {
    return queue.statistics().isEmpty();
  }

  private Problem problem(Kind kind, long count, String summary, String detail) {
    return new Problem(kind, queue.name(), count, summary, detail);
  }

  private long backlog() {
    return counts.map(QueueStatistics::backlog).orElse(0L);
  }

  private String waiting() {
    return backlog() == 0 ? "" : ", with a backlog of " + counted(backlog(), true, "task");
  }

  private Problem paused(Pause since) {
    boolean isIgnored =
        Stream.concat(queue.running().first().stream(), queue.failing().first().stream())
            .flatMap(task -> task.sinceClaim().stream())
            .anyMatch(claim -> claim.plus(MARGIN).compareTo(since.age()) < 0);
    String summary = "paused for " + time(since.age()) + waiting();
    String ignored = ". Tasks have been claimed since, probably by an earlier release";
    return problem(
        Kind.PAUSED_QUEUE, backlog(), summary + (isIgnored ? ignored : ""), since.note());
  }

  /** Returns the number of running tasks that lie beyond the part that the survey has examined. */
  long unseenRunning() {
    long running = counts.map(QueueStatistics::running).orElse(0L);
    return queue.running().isComplete() ? 0 : Math.max(0, running - queue.running().count());
  }

  private Optional<Problem> noWorker() {
    Duration idle = queue.unattended();
    boolean mayRest = rest.filter(time -> idle.compareTo(time.multipliedBy(2)) < 0).isPresent();
    // Only the count of a long queue shows the tasks that have overtaken its backlog.
    boolean mayWork = !queue.running().isComplete() && (counts.isEmpty() || unseenRunning() > 0);
    if (wasPaused || idle.compareTo(UNATTENDED) < 0 || mayRest || mayWork) {
      return Optional.empty();
    }
    String summary = "no worker has taken a task for " + time(idle) + waiting();
    String detail =
        rest.isPresent()
            ? "The poll interval and rate limit of this instance do not explain this. Check that"
                + " the workers are running."
            : "This instance has no handler for the queue. Another one may be missing, or may wait"
                + " for a rate limit or a long poll interval.";
    return Optional.of(problem(Kind.NO_WORKER, backlog(), summary, detail));
  }

  /** During a first attempt, a worker writes a note only for a stuck handler or its payload. */
  private static boolean isStuck(SurveyedTask task) {
    return isLeased(task)
        && task.attempts() == 1
        && task.isFailing()
        && !task.wasUnreadable()
        && task.sinceClaim().orElse(MARGIN).compareTo(MARGIN) >= 0;
  }

  private static boolean isLeased(SurveyedTask task) {
    return task.state() == TaskState.RUNNING && task.dueIn().isPositive();
  }

  /** The thread of an abandoned attempt is known only to its own instance. */
  private Optional<Problem> stuck() {
    Optional<Problem> here =
        local.stream()
            .filter(each -> each.queue().equals(queue.name()))
            .filter(each -> each.kind() == TaskProblem.Kind.STUCK)
            .findFirst()
            .map(each ->
                problem(
                    Kind.STUCK_HANDLERS,
                    each.count(),
                    counted(each.count(), true, "stuck handler") + " in this instance",
                    each.oldest().getFirst().id() + ": " + each.oldest().getFirst().reason()));
    return running(Kind.STUCK_HANDLERS, "stuck handler", QueueDiagnosis::isStuck)
        .filter(anywhere -> anywhere.count() > here.map(Problem::count).orElse(0L))
        .or(() -> here);
  }

  private Optional<Problem> slow() {
    return running(
        Kind.SLOW_HANDLERS,
        "long-running handler",
        task -> isLeased(task) && task.isSlow() && !isStuck(task));
  }

  /** A worker takes over such a task at its next poll, so only an old claim is a problem. */
  private Optional<Problem> expired() {
    return running(Kind.EXPIRED_LEASES, "expired lease", task -> !isLeased(task) && task.isSlow());
  }

  private Optional<Problem> running(Kind kind, String noun, Predicate<SurveyedTask> which) {
    Found<SurveyedTask> running = queue.running();
    List<SurveyedTask> tasks = running.first().stream().filter(which).toList();
    if (tasks.isEmpty()) {
      return Optional.empty();
    }
    SurveyedTask first = tasks.getFirst();
    boolean isComplete = running.isComplete() && running.count() == running.first().size();
    String began = first.sinceClaim().map(t -> " began " + time(t) + " ago").orElse("");
    String detail = first.id() + began + (first.isFailing() ? ": " + first.note() : "");
    return Optional.of(
        problem(kind, tasks.size(), counted(tasks.size(), isComplete, noun), detail));
  }

  private Optional<Problem> failing() {
    Found<SurveyedTask> failing = queue.failing();
    String summary = counted(failing.count(), failing.isComplete(), "failing task");
    return failing.first().stream()
        .filter(task -> !isStuck(task))
        .findFirst()
        .map(task -> problem(Kind.FAILING_TASKS, failing.count(), summary, example(task)));
  }

  private static String example(SurveyedTask task) {
    return task.id() + ": " + (task.note().isEmpty() ? "an attempt did not finish" : task.note());
  }

  private Optional<Problem> blocked() {
    Found<BlockedKey> blocked = queue.blocked();
    String summary = counted(blocked.count(), blocked.isComplete(), "blocked key");
    return blocked.first().stream()
        .findFirst()
        .map(key -> problem(Kind.BLOCKED_KEYS, blocked.count(), summary, example(key)));
  }

  private static String example(BlockedKey key) {
    SurveyedTask head = key.head();
    String what =
        head.blocksKey() ? "dead letter" : head.isFailing() ? "failing task" : "long-running task";
    return "%s: %s behind the %s %s"
        .formatted(head.key(), counted(key.waiting(), key.isComplete(), "task"), what, head.id());
  }

  private Optional<Problem> dead() {
    Found<SurveyedTask> dead = queue.dead();
    String summary = counted(dead.count(), dead.isComplete(), "dead letter");
    return dead.first().stream()
        .findFirst()
        .map(task -> problem(Kind.DEAD_LETTERS, dead.count(), summary, example(task)));
  }

  private Optional<Problem> oldBacklog() {
    return counts
        .map(QueueStatistics::oldest)
        .filter(oldest -> oldest.compareTo(OLD) >= 0)
        .map(oldest -> "the oldest task has been due for " + time(oldest) + waiting())
        .map(summary -> problem(Kind.OLD_BACKLOG, backlog(), summary, ""));
  }
}
