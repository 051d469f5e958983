package dev.synod.bench.simulation;

import dev.synod.junit.Request;
import dev.synod.junit.SimulatedRun;
import dev.synod.junit.spring.Simulated;
import jakarta.persistence.LockModeType;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/** Two JPA transactions deposit into one account. Without a row lock, one update can be lost. */
final class JpaDeposits implements Subject {

  /** JUnit creates the test, so it cannot be given an argument. */
  private static volatile Runs observer = new Runs();

  @SpringBootTest(
      classes = Bank.class,
      webEnvironment = SpringBootTest.WebEnvironment.NONE,
      properties = {"logging.level.root=off", "spring.main.banner-mode=off"})
  @Simulated(seeds = SEEDS, ignoring = "dev.synod.bench.simulation.Runs.end")
  static class Deposits {
    private final Bank.Teller teller;

    @Autowired
    Deposits(Bank.Teller teller) {
      this.teller = teller;
    }

    @Test
    void faulty(SimulatedRun run) throws Exception {
      observer.observe(run, () -> depositTwice(run, LockModeType.NONE));
    }

    @Test
    void correct(SimulatedRun run) throws Exception {
      observer.observe(run, () -> depositTwice(run, LockModeType.PESSIMISTIC_WRITE));
    }

    private Object depositTwice(SimulatedRun run, LockModeType lock) throws InterruptedException {
      teller.reset();
      List<Request<Long>> requests =
          List.of(
              run.request("ann", () -> teller.deposit(lock)),
              run.request("bob", () -> teller.deposit(lock)));
      run.join();
      List<Long> confirmed =
          requests.stream().filter(Request::succeeded).map(Request::result).toList();
      long balance = teller.balance();
      if (balance < confirmed.size()) {
        throw new AssertionError("a deposit was lost");
      }
      return List.of(confirmed, balance);
    }
  }

  private final Bank.Teller plain;

  /** Takes the bean of an application that is not simulated. */
  JpaDeposits(Bank.Teller plain) {
    this.plain = plain;
  }

  @Override
  public void simulate(boolean faulty, Runs runs) {
    observer = runs;
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(
                    DiscoverySelectors.selectMethod(
                        Deposits.class, faulty ? "faulty" : "correct", SimulatedRun.class))
                .build(),
            listener);
    List<TestExecutionSummary.Failure> failures = listener.getSummary().getFailures();
    if (!failures.isEmpty()) {
      if (failures.getFirst().getException() instanceof AssertionError found) {
        throw found;
      }
      throw new IllegalStateException("the test could not run", failures.getFirst().getException());
    }
  }

  @Override
  public boolean failsOn(PlainThreads threads) throws Exception {
    plain.reset();
    return threads.finish(() -> plain.deposit(LockModeType.NONE)) && plain.balance() < 2;
  }
}
