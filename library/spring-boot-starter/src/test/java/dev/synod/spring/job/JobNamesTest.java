package dev.synod.spring.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.synod.patterns.lease.Claim;
import dev.synod.patterns.lease.ClaimResult;
import dev.synod.patterns.lease.Leases;
import dev.synod.spring.Applications;
import dev.synod.spring.StartRefusedException;
import dev.synod.testing.Large;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.scheduling.annotation.Scheduled;

/** Each bean has its own job, and no call of a job is unprotected or dropped without notice. */
@Large
class JobNamesTest {

  private static final String YEARLY = "0 0 0 1 1 *";
  private static final String FORMER = "job/" + Export.class.getName() + ".export";

  private final List<String> runs = new ArrayList<>();

  static class Export {
    private final Runnable work;

    Export(Runnable work) {
      this.work = work;
    }

    @Scheduled(cron = YEARLY)
    @OnOneInstance
    void export() {
      work.run();
    }
  }

  static class Orders extends Export {
    Orders(Runnable work) {
      super(work);
    }
  }

  static class Invoices extends Export {
    Invoices(Runnable work) {
      super(work);
    }
  }

  static class Overriding extends Export {
    Overriding(Runnable work) {
      super(work);
    }

    @Override
    void export() {
      super.export();
    }
  }

  private ApplicationContextRunner withOrders(Runnable work) {
    return Applications.withDatabase().withBean("orders", Orders.class, () -> new Orders(work));
  }

  private static void export(ApplicationContext instance) {
    instance.getBeansOfType(Export.class).values().forEach(Export::export);
  }

  /** Claims a key as an instance of an earlier release does. */
  private static boolean earlierReleaseGets(ApplicationContext instance, String key) {
    Leases leases = instance.getBean(Leases.class);
    try {
      return leases.claim(
              Claim.of("old", key, Duration.ofHours(1), Duration.ZERO), leases.deadline())
          instanceof ClaimResult.Granted;
    } catch (InterruptedException unexpected) {
      throw new IllegalStateException(unexpected);
    }
  }

  @Test
  void beansThatInheritOrShareAMethodEachRunOnce() {
    ApplicationContextRunner instances =
        withOrders(() -> runs.add("orders"))
            .withBean("eu", Invoices.class, () -> new Invoices(() -> runs.add("eu")))
            .withBean("us", Invoices.class, () -> new Invoices(() -> runs.add("us")))
            .withBean(Overriding.class, () -> new Overriding(() -> runs.add("overriding")));

    instances.run(first ->
        instances.run(second -> {
          export(first);
          export(second);
        }));

    assertThat(runs).containsExactlyInAnyOrder("orders", "eu", "us", "overriding");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "lock/"})
  void aJobThatAnEarlierReleaseHasTakenIsSkipped(String prefix) {
    withOrders(() -> runs.add("orders"))
        .run(instance -> {
          assertThat(earlierReleaseGets(instance, prefix + FORMER)).isTrue();
          export(instance);
        });

    assertThat(runs).isEmpty();
  }

  @Test
  void anEarlierReleaseGetsNeitherTheLockNorTheTurnOfARunningJob() {
    List<ApplicationContext> context = new ArrayList<>();
    withOrders(() -> runs.add("lock " + earlierReleaseGets(context.getFirst(), "lock/" + FORMER)))
        .run(instance -> {
          context.add(instance);
          export(instance);
          runs.add("turn " + earlierReleaseGets(instance, FORMER));
          runs.add("lock " + earlierReleaseGets(instance, "lock/" + FORMER));
        });

    assertThat(runs).containsExactly("lock false", "turn false", "lock true");
  }

  @Test
  void aFailedJobCanBeCalledAgainByHandButASuccessfulOneIsSkipped() {
    withOrders(
            () -> {
              runs.add("run");
              if (runs.size() == 1) {
                throw new IllegalStateException("the mail server is down");
              }
            })
        .run(instance -> {
          assertThatIllegalStateException().isThrownBy(() -> export(instance));
          export(instance);
          export(instance);
        });

    assertThat(runs).hasSize(2);
  }

  static class Named {
    @Scheduled(cron = YEARLY)
    @OnOneInstance(name = "export")
    void export() {}
  }

  @Test
  void twoBeansWithOneExplicitNameFailTheStartup() {
    Applications.withDatabase()
        .withBean("a", Named.class)
        .withBean("b", Named.class)
        .run(application ->
            assertThat(application)
                .getFailure()
                .rootCause()
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContaining("'a' and 'b' share the job name 'export'"));
  }

  static class CallsItself {
    void tick() {
      inner();
    }

    @OnOneInstance
    void inner() {}
  }

  static class CallsItsProxy {
    private final ObjectProvider<CallsItsProxy> self;

    CallsItsProxy(ObjectProvider<CallsItsProxy> self) {
      this.self = self;
    }

    void tick() {
      self.getObject().inner();
    }

    @OnOneInstance
    void outer() {
      inner();
    }

    @OnOneInstance
    void inner() {}
  }

  @Test
  void aSelfInvocationFailsTheStartupButACallThroughTheProxyDoesNot() {
    Applications.withDatabase()
        .withBean(CallsItself.class)
        .run(application ->
            assertThat(application)
                .getFailure()
                .rootCause()
                .hasMessageContaining("CallsItself.tick calls inner by self-invocation"));
    Applications.withDatabase()
        .withBean(CallsItsProxy.class)
        .run(application -> assertThat(application).hasNotFailed());
  }
}
