package dev.synod.review.application;

import dev.synod.core.effect.Action;
import dev.synod.core.effect.Trait;
import dev.synod.engines.store.Location;
import dev.synod.review.application.operation.Effect;
import dev.synod.review.application.operation.Entity;
import dev.synod.review.application.operation.EntryPoint;
import dev.synod.review.application.operation.Operation;
import dev.synod.review.application.operation.Target;
import dev.synod.review.application.project.Service;
import dev.synod.review.application.project.Services;
import dev.synod.review.application.rules.Rules;
import dev.synod.review.application.rules.Suspicion;
import dev.synod.review.application.rules.SuspicionList;
import dev.synod.review.application.syntax.JavaParser;
import dev.synod.review.application.syntax.Program;
import dev.synod.review.application.trace.TracedService;
import dev.synod.review.source.SourceFile;
import dev.synod.review.source.Sources;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The result of reading the source of a repository's services.
 *
 * @param suspicions the most harmful first
 * @param files the number of Java files that were read
 */
public record SourceReview(
    List<Application> applications, List<Suspicion> suspicions, int files, List<Unread> unread) {

  /**
   * A service, and what its source does.
   *
   * @param entities by the name of their {@link Target.Rows}
   * @param imports the names that its files import
   */
  public record Application(
      Service service,
      List<Operation> operations,
      Map<String, Entity> entities,
      Set<String> imports) {}

  /**
   * Code whose faults the review cannot find.
   *
   * @param detail the parser's message, the type or the entry point; empty for a Kotlin file
   */
  public record Unread(Reason reason, Location location, String detail) {}

  /** Why code was not read. */
  public enum Reason {
    KOTLIN,
    /** A Java file that cannot be read or parsed, or a directory whose analysis failed. */
    INVALID_FILE,
    /** A type whose calls have unknown effects. */
    UNKNOWN_EFFECTS,
    /** An entry point whose calls were followed only up to a limit or a failure. */
    TOO_COMPLEX,
    /** A bean that no known entry point calls, or that only an inactive profile has. */
    NOT_REACHED,
    /**
     * A lock that is trusted, although its key is not known, or it is conditional or follows the
     * read.
     */
    UNVERIFIED_LOCK
  }

  /** Returns the clients that may lack a timeout, but whose creation was not found. */
  public Set<String> untracedClients() {
    return applications.stream()
        .flatMap(each -> each.operations().stream())
        .flatMap(each -> each.all(Action.CALL))
        .filter(call ->
            !call.has(Trait.TIMED)
                && call.target() instanceof Target.Remote remote
                && remote.creation() == null)
        .map(Effect::client)
        .collect(Collectors.toSet());
  }

  /** Reads the services among the files of a review. No code of the repository runs. */
  public static SourceReview of(Sources sources) {
    return of(() -> Services.in(sources));
  }

  static SourceReview of(Supplier<List<Service>> finder) {
    JavaParser parser = new JavaParser();
    List<Application> applications = new ArrayList<>();
    SuspicionList suspicions = new SuspicionList();
    Set<Unread> unread = new LinkedHashSet<>();
    List<Service> services = new ArrayList<>();
    attempt(Path.of(""), unread, () -> services.addAll(finder.get()));
    for (Service service : services) {
      List<SourceFile> java =
          service.sources().stream().filter(file -> file.name().endsWith(".java")).toList();
      Runnable analysis =
          () -> {
            TracedService traced = TracedService.of(service, new Program(parser.parse(java)));
            applications.add(
                new Application(
                    service,
                    traced.operations(),
                    traced.tables().entities(),
                    traced.program().imports()));

            Rules.apply(
                    traced,
                    failed -> unread.add(partlyFollowed(failed)),
                    lock ->
                        unread.add(
                            new Unread(Reason.UNVERIFIED_LOCK, lock.location(), lock.name())))
                .forEach(
                    each -> suspicions.add(services.size() > 1 ? service.name() + "/" : "", each));
            unread.addAll(unreadIn(traced));
          };
      attempt(service.directory(), unread, analysis);
    }
    parser
        .failures()
        .forEach(
            each -> unread.add(new Unread(Reason.INVALID_FILE, each.location(), each.reason())));
    return new SourceReview(
        applications, suspicions.ranked(), parser.parsedFiles(), List.copyOf(unread));
  }

  /** Reports a failed analysis as unread source, so that the rest of the review remains. */
  private static void attempt(Path directory, Set<Unread> unread, Runnable analysis) {
    try {
      analysis.run();
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError failure) {
      // The message of the exception could quote a secret.
      String cause =
          "the analysis of this directory failed with " + failure.getClass().getSimpleName();
      String path = directory.toString().isEmpty() ? "." : directory.toString();
      unread.add(new Unread(Reason.INVALID_FILE, Location.of(path), cause));
    }
  }

  private static Unread partlyFollowed(EntryPoint entry) {
    return new Unread(Reason.TOO_COMPLEX, entry.location(), entry.name());
  }

  private static List<Unread> unreadIn(TracedService traced) {
    List<Unread> unread = new ArrayList<>();
    traced.service().sources().stream()
        .filter(file -> !file.name().endsWith(".java"))
        .forEach(file -> unread.add(new Unread(Reason.KOTLIN, file.location(), "")));
    Set<String> types = new HashSet<>();
    traced.operations().stream()
        .flatMap(each -> each.all(Action.UNKNOWN))
        .forEach(call -> {
          if (call.target() instanceof Target.Remote remote && types.add(remote.client())) {
            unread.add(new Unread(Reason.UNKNOWN_EFFECTS, call.location(), remote.client()));
          }
        });
    traced.truncated().forEach(each -> unread.add(partlyFollowed(each)));
    traced
        .unreached()
        .forEach(each ->
            unread.add(
                new Unread(Reason.NOT_REACHED, each.file().locate(each.tree()), each.title())));
    return unread;
  }
}
