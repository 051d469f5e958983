package dev.synod.spring.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.spring.Applications;
import dev.synod.spring.Await;
import dev.synod.testing.Large;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@Timeout(value = 2, unit = TimeUnit.MINUTES)
@ExtendWith(OutputCaptureExtension.class)
@Large
class PoolShareTest {
  record Note(String text) {}

  static final class Handlers {
    final CountDownLatch release = new CountDownLatch(1);
    final AtomicInteger running = new AtomicInteger();
    final AtomicInteger mostRunning = new AtomicInteger();
    final List<Tasks<Note>> all;

    Handlers(TaskQueues queues) {
      all =
          Stream.of("a", "b", "c")
              .map(name ->
                  queues
                      .of(name, Note.class)
                      .handleInTransaction((note, task, connection) -> {
                        mostRunning.accumulateAndGet(running.incrementAndGet(), Math::max);
                        release.await();
                        running.decrementAndGet();
                      }))
              .toList();
    }
  }

  @Test
  void transactionalHandlersLeaveHalfOfThePoolToRequests(CapturedOutput log) {
    Applications.withDatabase()
        .withConfiguration(
            AutoConfigurations.of(DataSourceTransactionManagerAutoConfiguration.class))
        .withBean(Handlers.class)
        .run(application -> {
          Handlers handlers = application.getBean(Handlers.class);
          List<String> ids = List.of("1", "2", "3", "4");
          handlers.all.forEach(queue -> ids.forEach(id -> queue.add(id, new Note(id))));
          Await.until(() -> handlers.running.get() >= 5);
          handlers.release.countDown();

          for (Tasks<Note> queue : handlers.all) {
            for (String id : ids) {
              assertThat(Await.finished(queue, id).attempts()).isOne();
            }
          }
          assertThat(handlers.mostRunning).hasValue(5);
          assertThat(log).contains("At most 5 transactional handlers").doesNotContain("exhaust");
        });
  }
}
