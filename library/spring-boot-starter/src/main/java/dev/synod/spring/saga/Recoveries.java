package dev.synod.spring.saga;

import dev.synod.patterns.saga.SagaRecovery;
import dev.synod.patterns.saga.Sagas;
import dev.synod.spring.StartRefusedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.springframework.context.SmartLifecycle;

/** Takes over sagas whose processes have ended, for as long as the application runs. */
final class Recoveries implements SmartLifecycle {

  private final List<Sagas<?>> all;
  private final Duration pause;
  private final List<SagaRecovery> running = new ArrayList<>();

  Recoveries(List<Sagas<?>> all, Duration pause) {
    this.all = all;
    this.pause = pause;
  }

  @Override
  public void start() {
    try {
      all.forEach(sagas -> running.add(sagas.recoverEvery(pause)));
    } catch (IllegalStateException noScan) {
      throw new StartRefusedException(
          "The application defines sagas, but its store does not support the scans that saga"
              + " recovery requires.",
          "Use a SQL database, Redis, MongoDB or DynamoDB as the store.",
          noScan);
    }
  }

  @Override
  public void stop() {
    running.forEach(SagaRecovery::close);
    running.clear();
  }

  @Override
  public boolean isRunning() {
    return !running.isEmpty();
  }
}
