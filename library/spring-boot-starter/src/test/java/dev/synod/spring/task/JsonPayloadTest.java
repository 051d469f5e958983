package dev.synod.spring.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.idempotency.JsonMapping;
import dev.synod.patterns.idempotency.RemovedComponents;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.idempotency.VersionMismatchException;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.queue.MemoryTaskStore;
import dev.synod.patterns.queue.StoredTask;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.store.MemoryStore;
import dev.synod.patterns.task.ManualTime;
import dev.synod.patterns.task.StoredPayload;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.TaskRuntime;
import dev.synod.patterns.task.TaskTransactions;
import dev.synod.patterns.task.Tasks;
import dev.synod.patterns.task.TestTasks;
import dev.synod.patterns.work.StrictMode;
import dev.synod.testing.Large;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.mock.env.MockEnvironment;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;

/** Versions of a payload class, with mappers that ignore what they do not understand. */
class JsonPayloadTest {
  private static final JsonMapper LENIENT =
      JsonMapper.builder()
          .enable(EnumFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE)
          .enable(EnumFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
          .build();
  private static final JsonMapper SNAKE_CASE =
      LENIENT.rebuild().propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE).build();

  private final JvmHost host = new JvmHost();
  private final MemoryTaskStore store = new MemoryTaskStore(host);
  private final MockEnvironment environment = new MockEnvironment();
  private int added;

  enum Size {
    SMALL,
    LARGE
  }

  enum OnlySmall {
    SMALL
  }

  enum SmallByDefault {
    @JsonEnumDefaultValue
    SMALL
  }

  record Plain(String sentTo, Map<String, BigDecimal> prices) {}

  record Noted(String sentTo, Map<String, BigDecimal> prices, Optional<String> note) {}

  @RemovedComponents("note")
  record PlainAgain(String sentTo, Map<String, BigDecimal> prices) {}

  record Renamed(@JsonAlias("note") Optional<String> remark, String sentTo) {}

  record Sized<S>(S size) {}

  record Parcels(List<Sized<Size>> all) {}

  record OldParcels(List<Sized<OnlySmall>> all) {}

  record DefaultParcels(List<Sized<SmallByDefault>> all) {}

  record Tagged(Set<String> tags, Optional<String> note) {}

  sealed interface Shape {}

  record Dot(int x) implements Shape {}

  record Drawing(Shape shape) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  static class Bean {
    public @Nullable String sentTo = "nobody";
    public Map<String, BigDecimal> prices = Map.of();
  }

  static final class Subclass extends Bean {
    public int copies = 2;
  }

  private JsonMapping mapping(Object... mappers) {
    StaticListableBeanFactory beans = new StaticListableBeanFactory();
    for (Object mapper : mappers) {
      beans.addBean(mapper.getClass().getName(), mapper);
    }
    return ApplicationMapper.deferred(beans, environment);
  }

  private TestTasks process(Object... mappers) {
    TaskRuntime runtime =
        new TaskRuntime(
            store,
            TaskTransactions.explicit(store),
            host,
            Observer.logging(),
            TaskRuntime.Settings.NONE,
            mapping(mappers));
    return TestTasks.over(runtime, new ManualTime(host), () -> {});
  }

  private <T> StoredTask add(TaskQueues queues, Class<T> type, T payload) throws SQLException {
    String id = "task-" + ++added;
    try (Connection connection = store.connect()) {
      queues.of("mail", type).in(connection).add(id, payload);
      connection.commit();
    }
    return store.find("mail", id).orElseThrow();
  }

  private <T> StoredTask add(Class<T> type, T payload) throws SQLException {
    return add(process(LENIENT).queues(), type, payload);
  }

  private <T> T read(StoredTask task, Class<T> type) {
    return process(LENIENT).queues().of("mail", type).payload(task);
  }

  static final class Hidden {
    public String name = "hat";
    public List<Bean> beans = List.of(new Bean());
    private long cents;
    private transient String cache = "";

    Hidden costing(long price) {
      cents = price;
      cache = "costs " + cents + cache;
      return this;
    }
  }

  record Untyped(Map<String, Object> values) {}

  @Test
  void aValueThatTheMapperDropsOrRetypesIsReportedOnceWithoutTheValue() {
    List<String> warnings = new ArrayList<>();
    var log = Logger.getLogger(ResultCodec.class.getPackageName());
    log.setFilter(line -> !warnings.add(line.getMessage()));
    try {
      JsonMapping mapping = new JsonMapping(LENIENT::writeValueAsString, LENIENT::readValue);
      ResultCodec.ofJson(Hidden.class, mapping).encode(new Hidden().costing(0));
      ResultCodec.ofJson(Untyped.class, mapping).encode(new Untyped(Map.of("n", List.of(1, "a"))));
      assertThat(warnings).isEmpty();

      ResultCodec.ofJson(Hidden.class, mapping).encode(new Hidden().costing(4711));
      ResultCodec.ofJson(Hidden.class, mapping).encode(new Hidden().costing(4712));
      ResultCodec.ofJson(Untyped.class, mapping)
          .encode(new Untyped(Map.of("n", List.of(7L, new BigDecimal("19.90")))));
    } finally {
      log.setFilter(null);
    }
    assertThat(warnings).hasSize(3).noneMatch(warning -> warning.contains("471"));
    assertThat(warnings.getFirst()).contains("Hidden.cents is read back with another value");
    assertThat(warnings.getLast())
        .contains("values[][] is written as BigDecimal and read back as Double");
  }

  @Test
  void aSupportedRecordKeepsItsBytesAndNeedsNoMapper() throws SQLException {
    Plain plain = new Plain("ann", Map.of("hat", BigDecimal.TEN));

    assertThat(add(process().queues(), Plain.class, plain).payload())
        .isEqualTo(StoredPayload.of(ResultCodec.of(Plain.class), plain));
  }

  @Test
  void queuedRecordsAreReadAfterTheClassHasComeToNeedTheMapper() throws SQLException {
    Map<String, BigDecimal> prices = Map.of("hat", new BigDecimal("1.50"));
    StoredTask task = add(Plain.class, new Plain("ann", prices));

    assertThat(process(SNAKE_CASE).queues().of("mail", Noted.class).payload(task))
        .isEqualTo(new Noted("ann", prices, Optional.empty()));
    assertThat(read(task, Bean.class).prices).isEqualTo(prices);
    assertThat(read(task, Bean.class).sentTo).isEqualTo("ann");
    assertThatThrownBy(() -> read(task, Renamed.class)).hasMessageContaining("'prices'");
  }

  @Test
  void queuedJsonIsReadByASupportedRecordThatLosesNothingOrDeclaresTheLoss() throws SQLException {
    StoredTask without = add(Noted.class, new Noted("ann", Map.of(), Optional.empty()));
    StoredTask with = add(Noted.class, new Noted("ann", Map.of(), Optional.of("fragile")));

    assertThat(read(without, Plain.class)).isEqualTo(new Plain("ann", Map.of()));
    assertThat(read(with, PlainAgain.class)).isEqualTo(new PlainAgain("ann", Map.of()));
    assertThatThrownBy(() -> read(with, Plain.class))
        .hasMessageContaining("@RemovedComponents(\"note\")")
        .hasMessageNotContaining("fragile");
  }

  @Test
  void aValueThatTheMapperIgnoresOrReplacesIsUnreadable() throws SQLException {
    StoredTask small = add(Parcels.class, new Parcels(List.of(new Sized<>(Size.SMALL))));
    StoredTask large = add(Parcels.class, new Parcels(List.of(new Sized<>(Size.LARGE))));

    for (Class<?> old : List.of(OldParcels.class, DefaultParcels.class)) {
      assertThat(read(small, old)).isInstanceOf(old);
      assertThatThrownBy(() -> read(large, old))
          .isInstanceOf(VersionMismatchException.class)
          .hasMessageContaining("all.size");
    }
  }

  @Test
  void aReplacedMapKeyIsNotTakenForAnAlias() throws SQLException {
    record Stock(Optional<Map<Size, Integer>> counts) {}
    record OldStock(Optional<Map<SmallByDefault, Integer>> counts) {}
    StoredTask task = add(Stock.class, new Stock(Optional.of(Map.of(Size.LARGE, 3))));

    assertThatThrownBy(() -> read(task, OldStock.class)).hasMessageContaining("counts.LARGE");
  }

  @Test
  @Large
  void anAliasAndTheOrderOfASetAreNoLoss() throws SQLException {
    Set<String> tags = new LinkedHashSet<>(List.of("z", "\"\n\u0001é\\".repeat(50_000), "a", "m"));
    Tagged tagged = new Tagged(tags, Optional.empty());
    Renamed renamed = new Renamed(Optional.of("fragile"), "ann");

    record Before(Optional<String> note, String sentTo) {}
    assertThat(read(add(Tagged.class, tagged), Tagged.class)).isEqualTo(tagged);
    assertThat(read(add(Before.class, new Before(renamed.remark(), "ann")), Renamed.class))
        .isEqualTo(renamed);
  }

  @Test
  void aWorkerWithAnOlderClassOrWithoutAMapperLeavesTheTaskWaiting() throws SQLException {
    for (TestTasks worker : List.of(process(LENIENT), process())) {
      List<Plain> handled = new ArrayList<>();
      worker.queues().of("mail", Plain.class, (plain, task) -> handled.add(plain));
      JsonMapping json = new JsonMapping(LENIENT::writeValueAsString, LENIENT::readValue);
      Tasks<Noted> mails = worker.queues().of("mail", ResultCodec.ofJson(Noted.class, json));
      try (Connection connection = store.connect()) {
        mails.in(connection).add("new", new Noted("ann", Map.of(), Optional.of("fragile")));
        connection.commit();
      }

      worker.allowingFailures().runDue();

      StoredTask task = store.find("mail", "new").orElseThrow();
      assertThat(handled).isEmpty();
      assertThat(task.state()).isEqualTo(TaskState.WAITING);
      assertThat(task.attempts()).isZero();
      assertThat(task.note()).containsAnyOf("Plain.note", "no Jackson mapper bean");
      Tasks<Plain> released = worker.queues().of("mail", ResultCodec.of(Plain.class));
      assertThatThrownBy(() -> released.payload(task)).hasMessageContaining("version 2");
      worker.reset();
    }
  }

  @Test
  void aValueThatDoesNotSurviveTheMapperIsRejectedWhenItIsAdded() {
    Bean withoutRecipient = new Bean();
    withoutRecipient.sentTo = null;

    assertThatIllegalArgumentException()
        .isThrownBy(() -> add(Drawing.class, new Drawing(new Dot(1))))
        .withMessageContainingAll("cannot write and read back", "Shape", "abstract types");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> add(Bean.class, new Subclass()))
        .withMessageContaining("Bean.copies changes");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> add(Bean.class, withoutRecipient))
        .withMessageContaining("Bean.sentTo changes");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> add(Object.class, new Dot(1)))
        .withMessageContaining("is read back as");
  }

  @Test
  void aGenericClassAndAMissingMapperAreRejectedAtTheDeclaration() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> process(LENIENT).queues().of("mail", Sized.class))
        .withMessageContaining("is generic");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> process().queues().of("mail", Noted.class))
        .withMessageContainingAll("no Jackson mapper bean", "Noted.note");
  }

  @Test
  void jackson2IsUsedIfItIsPreferredOrAlone() throws Exception {
    var second = new com.fasterxml.jackson.databind.ObjectMapper();
    Plain plain = new Plain("ann", Map.of());

    assertThat(mapping(second).writer().write(plain)).contains("sentTo");
    assertThat(mapping(second, SNAKE_CASE).writer().write(plain)).contains("sent_to");
    environment.setProperty("spring.http.converters.preferred-json-mapper", "jackson2");
    assertThat(mapping(second, SNAKE_CASE).writer().write(plain)).contains("sentTo");
  }

  @Test
  void aSagaCanStoreItsDataAsJson() throws Exception {
    Noted done = new Noted("ann", Map.of(), Optional.of("shipped"));
    Saga<Noted> saga =
        Saga.of("order", ResultCodec.ofJson(Noted.class, mapping(LENIENT)))
            .then("ship", (order, key) -> done);
    Leases leases = Leases.over(new MemoryStore(InstantSource.system()));
    Sagas<Noted> orders = new Sagas<>(leases, SagaOptions.DEFAULT.onAnyStore(), saga, List.of());

    assertThat(orders.run("17", new Noted("ann", Map.of(), Optional.empty())))
        .isEqualTo(new SagaOutcome.Completed<>(done));
  }

  record Line(BigDecimal price) {}

  record Basket(Map<String, Object> notes, List<Line> lines) {}

  record GiftLine(BigDecimal price, int wrapping) {}

  record ExpressBasket(Map<String, Object> notes, List<GiftLine> lines, boolean sameDay) {}

  @Test
  void storedJsonStaysReadableWhenItsRecordsGainPrimitives() {
    JsonMapper third = new JsonMapper();
    var second =
        new com.fasterxml.jackson.databind.ObjectMapper()
            .enable(
                com.fasterxml.jackson.databind.DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES);
    Map<String, Object> notes = Map.of("text", "{\"$1\"}");
    BigDecimal price = new BigDecimal("19.90");
    for (JsonMapping mapping :
        List.of(
            mapping(third),
            mapping(SNAKE_CASE),
            mapping(second),
            new JsonMapping(third::writeValueAsString, third::readValue),
            new JsonMapping(second::writeValueAsString, second::readValue))) {
      var before = ResultCodec.ofJson(Basket.class, mapping);
      var stored = before.encode(new Basket(notes, List.of(new Line(price))));

      assertThat(ResultCodec.ofJson(ExpressBasket.class, mapping).decode(stored, before.version()))
          .isEqualTo(new ExpressBasket(notes, List.of(new GiftLine(price, 0)), false));
    }
  }

  @Test
  void strictModeRejectsAValueThatTheMapperDropsOrRetypes() {
    Scope strict = StrictMode.enable();
    try (strict) {
      assertThatThrownBy(() -> add(Hidden.class, new Hidden().costing(4711)))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("Hidden.cents is read back with another value");
      assertThatThrownBy(() -> add(Untyped.class, new Untyped(Map.of("n", BigDecimal.TEN))))
          .hasMessageContaining("is written as BigDecimal");
    }
  }
}
