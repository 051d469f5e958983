package dev.synod.spring.idempotency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.spring.Applications;
import dev.synod.spring.StartRefusedException;
import dev.synod.spring.store.DurabilityPolicy;
import dev.synod.testing.Large;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.asm.ClassWriter;
import org.springframework.asm.Opcodes;
import org.springframework.asm.Type;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.messaging.Message;
import org.springframework.scheduling.annotation.Async;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.RequestBuilder;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;
import reactor.core.publisher.Mono;

/** Every annotation that would have no effect stops the application, with the reason. */
class StartupChecksTest {

  /** The words that the failure must contain. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface Fails {
    String value();
  }

  record Event(String id) {}

  @Fails("has no key and is not a Spring MVC endpoint")
  static class NoKey {
    @Idempotent
    void on(String id) {}
  }

  @Fails("cannot be parsed")
  static class Malformed {
    @Idempotent(key = "#id +")
    void on(String id) {}
  }

  @Fails("refers to #evnt, which is not one of the parameters [event]")
  static class UnknownVariable {
    @Idempotent(key = "#evnt.id")
    void on(Event event) {}
  }

  @Fails("property 'number', which Event does not have")
  static class UnknownProperty {
    @Idempotent(key = "#event.id", payload = "#event.number")
    void on(Event event) {}
  }

  @Fails("does not refer to any parameter")
  static class Constant {
    @Idempotent(key = "'id'")
    void on(String id) {}
  }

  @Fails("private, static or final")
  static class FinalMethod {
    @Idempotent(key = "#id")
    final void on(String id) {}
  }

  @Fails("private, static or final")
  static class PrivateMethod {
    @SuppressWarnings("unused") // Only the startup check reads it.
    @Idempotent(key = "#id")
    private void on(String id) {}
  }

  @Fails("the method 'all' calls it by self-invocation")
  static class SelfInvocation {
    @Idempotent(key = "#id")
    void on(String id) {}

    void all() {
      on("a");
    }
  }

  @Fails("sets inTransaction = false")
  static class OutsideTransaction {
    @Idempotent(key = "#id", inTransaction = false)
    void on(String id) {}
  }

  @Fails("return value cannot be stored")
  static class ReturnsObject {
    @Idempotent(key = "#id")
    Object on(String id) {
      return id;
    }
  }

  @Fails("returns the asynchronous type CompletableFuture")
  static class ReturnsFuture {
    @Async
    @Idempotent(key = "#id")
    CompletableFuture<String> on(String id) {
      return new CompletableFuture<>();
    }
  }

  @Fails("receives batches")
  static class Batch {
    @KafkaListener(topics = "a")
    @Idempotent(key = "#events[0].id")
    void on(List<Event> events) {}
  }

  @Fails("receives batches")
  static class BatchInMessage {
    @KafkaListener(topics = "a")
    @Idempotent(key = "#events.payload")
    void on(Message<List<Event>> events) {}
  }

  @Fails("receives batches")
  static class BatchWithoutKey {
    @KafkaListener(topics = "a")
    @Idempotent
    void on(List<Event> events) {}
  }

  @Fails("cannot read the ID header")
  static class AsyncListenerWithoutKey {
    @Async
    @KafkaListener(topics = "a")
    @Idempotent
    void on(Event event) {}
  }

  interface QueueAcknowledgement {}

  @Fails("acknowledges messages through QueueAcknowledgement")
  static class OtherAcknowledgment {
    @Idempotent(key = "#id")
    void on(String id, QueueAcknowledgement acknowledgement) {}
  }

  @Fails("shares the operation name 'pay'")
  static class SharedName {
    @Idempotent(key = "#id", name = "pay")
    void one(String id) {}

    @Idempotent(key = "#id", name = "pay")
    void other(String id) {}
  }

  @Fails("there is no transaction manager 'missing'")
  static class UnknownQualifier {
    @Transactional("missing")
    @Idempotent(key = "#id")
    void on(String id) {}
  }

  @Fails("does not manage the primary data source")
  @Transactional("archive")
  static class OtherDatabase {
    @Idempotent(key = "#id")
    void on(String id) {}
  }

  @Fails("is read-only")
  static class ReadOnly {
    @Transactional(readOnly = true)
    @Idempotent(key = "#id")
    void on(String id) {}
  }

  @Fails("declares noRollbackFor")
  static class CommitsOnException {
    @Transactional(noRollbackFor = IllegalStateException.class)
    @Idempotent(key = "#id")
    void on(String id) {}
  }

  @Fails("would commit its changes separately")
  @RestController
  static class EndpointInNewTransaction {
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    @Idempotent(inTransaction = true)
    @PostMapping("/a")
    void on() {}
  }

  @Fails("is also @Async")
  @RestController
  static class AsyncEndpoint {
    @Async
    @Idempotent(inTransaction = true)
    @PostMapping("/a")
    void on() {}
  }

  @Fails("returns the asynchronous type Mono")
  @RestController
  static class ReturnsMono {
    @Idempotent
    @PostMapping("/a")
    Mono<String> on() {
      return Mono.empty();
    }
  }

  @Fails("returns the asynchronous type StreamingResponseBody")
  @RestController
  static class Streams {
    @Idempotent
    @PostMapping("/a")
    ResponseEntity<StreamingResponseBody> on() {
      return ResponseEntity.ok(out -> {});
    }
  }

  @Fails("is mapped to [GET]")
  @RestController
  static class Reads {
    @Idempotent
    @GetMapping("/a")
    void on() {}
  }

  @Fails("reads its tenant from a header")
  @RestController
  static class TenantInHeader {
    @Idempotent
    @PostMapping("/a")
    void on(@RequestHeader("X-Tenant") String customer) {}
  }

  @Fails("sets payload without key")
  @RestController
  static class PayloadOfEndpoint {
    @Idempotent(payload = "#id")
    @PostMapping("/a")
    void on(String id) {}
  }

  @RestController
  static class Purchases {
    private final AtomicInteger runs = new AtomicInteger();

    @Idempotent(inTransaction = true)
    @PostMapping("/a")
    int buy() {
      if (runs.incrementAndGet() == 1) {
        throw new IllegalStateException("once");
      }
      return runs.get();
    }
  }

  static class Valid {
    @Idempotent(key = "#id", inTransaction = true)
    void on(String id) {}
  }

  private static final WebApplicationContextRunner WEB =
      new WebApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(Applications.configurationsAnd(WebMvcAutoConfiguration.class)));

  private static final DataSource DATABASE =
      new DriverManagerDataSource(Applications.newDatabase());

  static Stream<Class<?>> mistakes() {
    return Stream.of(StartupChecksTest.class.getDeclaredClasses())
        .filter(type -> type.isAnnotationPresent(Fails.class));
  }

  private static ApplicationContextRunner withTransactions() {
    return Applications.bare()
        .withBean(DataSource.class, () -> DATABASE)
        .withBean("main", JdbcTransactionManager.class, () -> new JdbcTransactionManager(DATABASE))
        .withBean(
            "archive",
            JdbcTransactionManager.class,
            () -> new JdbcTransactionManager(new DriverManagerDataSource()));
  }

  private static void assertRefused(@Nullable Throwable failure, String reason) {
    assertThat(Stream.iterate(failure, Objects::nonNull, Throwable::getCause))
        .filteredOn(StartRefusedException.class::isInstance)
        .singleElement()
        .satisfies(refusal -> assertThat(refusal).hasMessageContaining(reason));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  @Large
  void theReasonIsNamed(Class<?> bean) {
    String reason = bean.getAnnotation(Fails.class).value();
    if (bean.isAnnotationPresent(RestController.class)) {
      WEB.withBean(DataSource.class, () -> DATABASE)
          .withBean(JdbcTransactionManager.class, () -> new JdbcTransactionManager(DATABASE))
          .withBean(bean)
          .run(application -> assertRefused(application.getStartupFailure(), reason));
    } else {
      withTransactions()
          .withBean(bean)
          .run(application -> assertRefused(application.getStartupFailure(), reason));
    }
  }

  @Test
  @Large
  void ofSeveralManagersThatOfTheDatabaseIsUsed() {
    withTransactions()
        .withBean(Valid.class)
        .run(application -> application.getBean(Valid.class).on("a"));
  }

  @Test
  @Large
  void aTenantHeaderIsAcceptedWithAResolverOrWithAuthentication() {
    WebApplicationContextRunner invoices = WEB.withBean(TenantInHeader.class);
    invoices
        .withBean(IdempotencyScopeResolver.class, () -> call -> "")
        .run(application -> assertThat(application).hasNotFailed());
    invoices
        .withBean("springSecurityFilterChain", Object.class)
        .run(application -> assertThat(application).hasNotFailed())
        .withPropertyValues("synod.strict=true")
        .run(application -> assertRefused(application.getStartupFailure(), "from a header"));
  }

  @Test
  @Large
  void aKeyNeedsADatabase() {
    Applications.bare()
        .withBean(Valid.class)
        .run(application ->
            assertRefused(
                application.getStartupFailure(), "has no data source with a transaction manager"));
  }

  @Test
  @Large
  void aLazyBeanIsCheckedAtStartup() {
    withTransactions()
        .withBean(
            "lazy", Malformed.class, Malformed::new, definition -> definition.setLazyInit(true))
        .run(application -> assertRefused(application.getStartupFailure(), "cannot be parsed"));
  }

  @Test
  @Large
  void anInstanceThatCannotBeProxiedFails() {
    withTransactions()
        .withInitializer(context -> context.getBeanFactory().registerSingleton("raw", new Valid()))
        .run(application ->
            assertRefused(application.getStartupFailure(), "registered as an instance"));
  }

  @Test
  @Large
  void webFluxIsRejectedButAControllerWithoutAServerIsNot() {
    new ReactiveWebApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(Applications.configurationsAnd()))
        .withBean(Purchases.class)
        .run(application -> assertRefused(application.getStartupFailure(), "uses WebFlux"));
    Applications.bare()
        .withBean(Purchases.class)
        .run(application -> assertThat(application).hasNotFailed());
  }

  @Test
  @Large
  void inATestSliceWithoutADatabaseAFailedRequestRunsAgain() {
    WEB.withBean(DurabilityPolicy.TEST_SLICE, Object.class)
        .withBean(Purchases.class)
        .run(application -> {
          MockMvc mvc = MockMvcBuilders.webAppContextSetup(application).build();
          RequestBuilder request = MockMvcRequestBuilders.post("/a").header("Idempotency-Key", "k");
          assertThatThrownBy(() -> mvc.perform(request)).hasRootCauseMessage("once");
          assertThat(mvc.perform(request).andReturn().getResponse().getContentAsString())
              .isEqualTo("2");
          assertThat(mvc.perform(request).andReturn().getResponse().getContentAsString())
              .isEqualTo("2");
        });
  }

  @Test
  void aSuspendFunctionIsRejected() throws Exception {
    Class<?> bean = compiled("(Lkotlin/coroutines/Continuation;)V");
    assertThatThrownBy(() -> AnnotatedMethod.in(bean).getFirst().requireSynchronous())
        .hasMessageContaining("Kotlin suspend function");
  }

  @Test
  void missingParameterNamesAreReported() throws Exception {
    AnnotatedMethod method = AnnotatedMethod.in(compiled("(Ljava/lang/String;)V")).getFirst();
    BeanFactory beans = new DefaultListableBeanFactory();
    assertThatThrownBy(() -> new ParameterExpression(method, "#id", beans))
        .hasMessageContaining("compiled without parameter names");
    assertThat(new ParameterExpression(method, "#p0", beans).evaluate(new Object[] {"a"}))
        .isEqualTo("a");
  }

  /** Returns an interface with one annotated method, as other compilers and flags produce it. */
  private static Class<?> compiled(String descriptor) throws ClassNotFoundException {
    return new ClassLoader(StartupChecksTest.class.getClassLoader()) {
      @Override
      protected Class<?> findClass(String name) {
        ClassWriter type = new ClassWriter(0);
        int access = Opcodes.ACC_PUBLIC | Opcodes.ACC_ABSTRACT;
        type.visit(
            Opcodes.V17,
            access | Opcodes.ACC_INTERFACE,
            name.replace('.', '/'),
            null,
            "java/lang/Object",
            null);
        if (name.equals("Compiled")) {
          type.visitMethod(access, "on", descriptor, null, null)
              .visitAnnotation(Type.getDescriptor(Idempotent.class), true)
              .visitEnd();
        }
        byte[] bytes = type.toByteArray();
        return defineClass(name, bytes, 0, bytes.length);
      }
    }.loadClass("Compiled");
  }
}
