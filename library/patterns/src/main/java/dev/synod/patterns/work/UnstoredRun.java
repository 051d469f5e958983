package dev.synod.patterns.work;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.host.JvmHost;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A run of which nothing is stored, so that its first attempt is its only one. */
final class UnstoredRun implements Run {

  private final AtomicReference<@Nullable List<String>> names;

  /**
   * Creates a run.
   *
   * @param names null for random names, which are drawn only if a request needs them
   */
  UnstoredRun(@Nullable List<String> names) {
    this.names = new AtomicReference<>(names);
  }

  @Override
  public List<String> names() {
    return Objects.requireNonNull(names.updateAndGet(known -> known == null ? draw() : known));
  }

  private static List<String> draw() {
    Host host = new JvmHost();
    return List.of("call", host.randomLong() + " " + host.randomLong());
  }

  @Override
  public Optional<String> id() {
    return StrictMode.isEnabled() ? Optional.of("unstored") : Optional.empty();
  }

  @Override
  public EarlierAttempts earlierAttempts() {
    return EarlierAttempts.NONE;
  }
}
