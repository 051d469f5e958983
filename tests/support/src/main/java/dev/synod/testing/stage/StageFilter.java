package dev.synod.testing.stage;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Keeps the tests of the stage in the property {@code synod.tests.stage}. A shard also has the
 * classes in {@code synod.tests.changed}. The tests of other shards are recorded as deferred.
 */
public final class StageFilter implements PostDiscoveryFilter {

  /** A launcher that a test starts is not filtered. */
  private final Optional<Stage> stage =
      Optional.ofNullable(System.getProperty("synod.tests.stage"))
          .filter(text -> !CostRecorder.isInTest())
          .map(Stage::parse);

  private final List<String> changed =
      List.of(System.getProperty("synod.tests.changed", "").split(",", -1));

  @Override
  public FilterResult apply(TestDescriptor test) {
    if (stage.isEmpty() || !(test.getSource().orElse(null) instanceof MethodSource method)) {
      return FilterResult.included("no stage applies");
    }
    Set<String> tags = test.getTags().stream().map(TestTag::getName).collect(Collectors.toSet());
    String owner = topLevel(method.getClassName());
    int shards = stage.get() instanceof Stage.Shard shard ? shard.count() : 1;
    Stage own = Stage.of(tags, owner, shards);
    if (own.equals(stage.get())) {
      return FilterResult.included("in this stage");
    }
    if (own instanceof Stage.Shard && stage.get() instanceof Stage.Shard) {
      String declaring = topLevel(method.getJavaMethod().getDeclaringClass().getName());
      if (changed.contains(owner) || changed.contains(declaring)) {
        return FilterResult.included("changed");
      }
      if (isInAShard(tags)) {
        StageReport.append(
            List.of("deferred\t" + method.getClassName() + "#" + method.getMethodName() + "\t1"));
      }
    }
    return FilterResult.excluded("in another stage");
  }

  /** JUnit also passes the tests that Failsafe's own filters exclude by their tags. */
  private static boolean isInAShard(Set<String> tags) {
    return Stream.of("integration", "large").anyMatch(tags::contains)
        && Stream.of("soak", "rehearsal", "recording").noneMatch(tags::contains);
  }

  private static String topLevel(String className) {
    return className.split("\\$", 2)[0];
  }
}
