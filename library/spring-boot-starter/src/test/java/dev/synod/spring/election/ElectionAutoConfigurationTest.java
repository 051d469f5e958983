package dev.synod.spring.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.election.LeaderElection;
import dev.synod.patterns.election.LeaderWork;
import dev.synod.spring.Applications;
import dev.synod.testing.Essential;
import dev.synod.testing.Large;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.DefaultLifecycleProcessor;

@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Large
@Essential
class ElectionAutoConfigurationTest {

  /** What only the leader sends out, under its epoch. */
  record Parcels(BlockingQueue<Long> epochs) {

    void sendNext(long epoch) throws InterruptedException {
      epochs.add(epoch);
      new CountDownLatch(1).await();
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Shop {

    @Bean
    LeaderWork dispatcher(Parcels parcels) {
      return term -> {
        while (!Thread.currentThread().isInterrupted()) {
          parcels.sendNext(term.epoch());
        }
      };
    }
  }

  @Test
  void theNextInstanceLeadsWhenTheFirstHasClosed() {
    Parcels parcels = new Parcels(new LinkedBlockingQueue<>());
    ApplicationContextRunner instances =
        Applications.withDatabase()
            .withUserConfiguration(Shop.class)
            .withBean(Parcels.class, () -> parcels);
    instances.run(first -> assertThat(parcels.epochs().take()).isPositive());
    instances.run(second -> assertThat(parcels.epochs().take()).isPositive());
  }

  @Test
  void workThatIgnoresItsInterruptHoldsUpNeitherTheEndNorOthersAndStillLeads() {
    Semaphore began = new Semaphore(0);
    Semaphore mayEnd = new Semaphore(0);
    BlockingQueue<Long> interrupted = new LinkedBlockingQueue<>();
    ApplicationContextRunner instances = Applications.withDatabase();
    instances
        .withBean(
            "lifecycleProcessor",
            DefaultLifecycleProcessor.class,
            ElectionAutoConfigurationTest::impatient)
        .withBean(
            "deaf",
            LeaderWork.class,
            () ->
                term -> {
                  began.release();
                  mayEnd.acquireUninterruptibly();
                })
        .withBean(
            "polite",
            LeaderWork.class,
            () ->
                term -> {
                  began.release();
                  try {
                    new CountDownLatch(1).await();
                  } finally {
                    interrupted.add(term.epoch());
                  }
                })
        .run(first -> began.acquire(2));
    instances
        .withPropertyValues("synod.election.name=deaf")
        .run(second -> {
          assertThat(interrupted.take()).isPositive();
          assertThat(second.getBean(LeaderElection.class).tryLead(loss -> {})).isEmpty();
        });
    mayEnd.release();
  }

  private static DefaultLifecycleProcessor impatient() {
    DefaultLifecycleProcessor processor = new DefaultLifecycleProcessor();
    processor.setTimeoutPerShutdownPhase(1);
    return processor;
  }

  @Test
  void whoStandsByHandIsOutOfOfficeWhenItsContextHasClosed() {
    ApplicationContextRunner instances = Applications.withDatabase();
    instances.run(
        first -> assertThat(first.getBean(LeaderElection.class).tryLead(loss -> {})).isPresent());
    instances.run(
        second -> assertThat(second.getBean(LeaderElection.class).tryLead(loss -> {})).isPresent());
  }
}
