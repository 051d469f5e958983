package dev.synod.deployment.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.deployment.GeneratedJava;
import dev.synod.deployment.Sample;
import dev.synod.deployment.SampleShards;
import dev.synod.design.architecture.Design;
import dev.synod.fixtures.PostgresDatabase;
import dev.synod.fixtures.PostgresServer;
import dev.synod.partitioning.key.HashPartitioner;
import dev.synod.testing.Integration;
import dev.synod.testing.Large;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The generated class {@code Routing}, also on real PostgreSQL databases. */
@Large
class RoutingCodeTest {

  private static final List<String> TENANTS =
      IntStream.range(10, 50).mapToObj(number -> "t" + number).toList();
  private static final UnaryOperator<String> LARGEST =
      tenant -> tenant.equals("t17") ? "largest" : "others";

  @TempDir private Path directory;

  /** An instance of the generated class. */
  private record Routing(Object instance) {
    // Each caller knows the result type of the generated method.
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    <R> R call(String name, Object... arguments) throws ReflectiveOperationException {
      Method method =
          Arrays.stream(instance.getClass().getMethods())
              .filter(each -> each.getName().equals(name))
              .filter(each -> each.getParameterCount() == arguments.length)
              .findFirst()
              .orElseThrow();
      return (R) method.invoke(instance, arguments);
    }
  }

  private Routing routing(Design design, Function<String, ?> open, UnaryOperator<String> parts)
      throws Exception {
    Path folder = Files.createTempDirectory(directory, "design");
    assertThat(GeneratedJava.complaints(folder, SampleShards.files(design).all())).isEmpty();
    ClassLoader classes =
        new URLClassLoader(
            new URL[] {folder.resolve("out").toUri().toURL()}, getClass().getClassLoader());
    Class<?> lookup = classes.loadClass("shop.Routing$Directory");
    Object answers =
        Proxy.newProxyInstance(
            classes,
            new Class<?>[] {lookup},
            (proxy, method, given) -> parts.apply((String) ((List<?>) given[1]).getFirst()));
    return new Routing(
        classes
            .loadClass("shop.Routing")
            .getConstructor(Function.class, lookup)
            .newInstance(open, answers));
  }

  @Test
  @Integration
  void rowsAreFoundWhereTheyWereWrittenAndAQueryWithoutTheKeySeesAll() throws Exception {
    Design design = SampleShards.withLargestTenant(2);
    Sample.Files files = SampleShards.files(design);
    Function<String, PostgresDatabase> open =
        name -> {
          PostgresDatabase database = PostgresServer.unforced().newDatabase();
          database.execute(files.text(name + "/schema.sql"));
          return database;
        };
    Routing routing = routing(design, open, LARGEST);
    String insert = files.statement("postgresql-notes-s0", "add");
    for (String tenant : TENANTS) {
      routing
          .<PostgresDatabase>call("forNotes", tenant)
          .execute(insert.replace(":tenant", "'" + tenant + "'").replaceAll(":\\w+", "'1'"));
    }

    HashPartitioner buckets = new HashPartitioner(4096, 0);
    for (String tenant : TENANTS) {
      String name = tenant.equals("t17") ? "largest" : "s" + buckets.partitionOf(tenant) % 2;
      assertThat(tenants(routing.call("database", "postgresql-notes-" + name))).contains(tenant);
      assertThat(tenants(routing.call("forNotes", tenant))).contains(tenant);
    }
    List<PostgresDatabase> all = routing.call("allNotes");
    assertThat(tenants(all.getLast())).containsExactly("t17");
    assertThat(gather(routing, all, 1_000)).isEqualTo(TENANTS);
    assertThat(gather(routing, all, 9)).isEqualTo(TENANTS.subList(0, 9));

    all.get(1).execute("DROP TABLE notes");
    assertThatThrownBy(() -> gather(routing, all, 9)).rootCause().hasMessageContaining("notes");
  }

  private static List<String> gather(Routing routing, List<PostgresDatabase> all, int limit)
      throws ReflectiveOperationException {
    Function<PostgresDatabase, List<String>> query = RoutingCodeTest::tenants;
    Executor threads = Thread::startVirtualThread;
    return routing.call("gather", all, query, Comparator.naturalOrder(), limit, threads);
  }

  private static List<String> tenants(PostgresDatabase database) {
    return List.of(database.value("SELECT string_agg(tenant, ',') FROM notes").split(",", -1));
  }

  @Test
  void doublingTheShardsMovesKeysOnlyFromEachShardToOneNewShard() throws Exception {
    Function<String, Integer> number = name -> name.charAt(name.length() - 1) - '0';
    Routing two = routing(SampleShards.withLargestTenant(2), number, tenant -> "others");
    Routing four = routing(SampleShards.withLargestTenant(4), number, tenant -> "others");

    int moved = 0;
    for (String tenant : TENANTS) {
      int before = two.call("forNotes", tenant);
      int after = four.call("forNotes", tenant);
      assertThat(after).isIn(before, before + 2);
      moved += after == before ? 0 : 1;
    }
    assertThat(moved).isBetween(10, 30);
  }

  @Test
  void aKeyGoesToItsHomeRegionAndOneWithoutAHomeIsRejected() throws Exception {
    Routing routing = routing(SampleShards.withHomeRegions(), name -> name, tenant -> tenant);

    assertThat(routing.<String>call("forNotes", "us-east-1"))
        .isEqualTo("postgresql-notes-us-east-1");
    assertThatThrownBy(() -> routing.call("forNotes", "mars"))
        .rootCause()
        .hasMessage("The directory must answer one of [eu-west-1, us-east-1]");
  }

  @Test
  void aQueryForATenantWithShardsOfItsOwnAsksAllOfThem() throws Exception {
    Routing routing = routing(SampleShards.withShardedTenant(), name -> name, LARGEST);

    assertThat(routing.<List<String>>call("allNotes", "t10")).containsExactly("postgresql-notes");
    assertThat(routing.<List<String>>call("allNotes", "t17"))
        .containsExactly("postgresql-notes-largest-s0", "postgresql-notes-largest-s1")
        .contains(routing.<String>call("forNotes", "t17", "1"));
  }
}
