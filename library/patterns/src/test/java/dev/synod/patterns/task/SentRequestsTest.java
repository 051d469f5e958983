package dev.synod.patterns.task;

import static dev.synod.patterns.task.QueueWorld.add;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.synod.patterns.work.Run.EarlierAttempts;
import dev.synod.patterns.work.UnitOfWork;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A task's note says whether its attempts may have sent a request. */
class SentRequestsTest {

  private final QueueWorld world = new QueueWorld();

  @ParameterizedTest
  @CsvSource({
    "fail; fail, NONE",
    "postpone; fail; postpone, NONE",
    "key fail; fail, POSSIBLE",
    "fail; key fail; fail, POSSIBLE",
    "key postpone; fail, POSSIBLE",
    "fail; key postpone, POSSIBLE",
    "fail; key postpone; fail, POSSIBLE",
    "whole postpone; whole postpone, NONE",
    "whole postpone; fail, POSSIBLE",
    "key postpone; whole postpone, POSSIBLE",
    "fail; hang, POSSIBLE"
  })
  void onlyAttemptsThatEndWithoutAKeyHaveSentNothing(String script, EarlierAttempts expected) {
    Deque<String> attempts = new ArrayDeque<>(List.of(script.split("; ")));
    List<EarlierAttempts> seen = new ArrayList<>();
    TaskHandler<QueueWorld.Mail> handler =
        (mail, task) -> {
          String attempt = attempts.poll();
          if (attempt == null) {
            seen.add(UnitOfWork.current().requests().orElseThrow().run().earlierAttempts());
            return;
          }
          if (attempt.startsWith("key")) {
            task.keyFor("charge");
          }
          if (attempt.startsWith("whole")) {
            task.uniqueKey();
          }
          if (attempt.equals("hang")) {
            world.hang(Duration.ofMinutes(5));
          }
          throw attempt.endsWith("postpone")
              ? new TaskPostponedException(Duration.ofSeconds(5))
              : new IOException("down");
        };
    world.host.run(() -> {
      add(
          world.mails().handle(TaskOptions.DEFAULT.withTimeout(Duration.ofSeconds(9)), handler),
          "a");
      world.pass(600);
    });

    assertThat(seen).containsExactly(expected);
  }

  @Test
  void aThreadThatOutlivesAnAttemptWithoutRequestsGetsNoKey() {
    List<Task> failed = new ArrayList<>();
    world.host.run(() -> {
      TaskHandler<QueueWorld.Mail> handler =
          (mail, task) -> {
            failed.add(task);
            throw new TaskRejectedException("no address");
          };
      add(world.mails().handle(handler), "a");
      world.pass(5);
    });

    assertThatIllegalStateException()
        .isThrownBy(() -> failed.getFirst().keyFor("charge"))
        .withMessageContaining("has ended without sending anything");
  }

  @ParameterizedTest
  @CsvSource({
    "'down [attempts=2 unsent=60]', 3, false, 60",
    "'down [attempts=2 unsent=60]', 4, true, 60",
    "'down [attempts=2 unsent=60] [attempts=2]', 3, true, 0",
    "'down [sent=60] [attempts=2 unfinished=1 consecutive=1 crashes=0]', 3, true, 60",
    "'retry by ann; earlier: down [attempts=0 unsent=60]', 1, false, 60",
    "'retry by ann; earlier: down [attempts=0 unsent=60]', 2, true, 60",
    "'retry by ann; earlier: down [attempts=2 unsent=60]', 1, true, 60",
    "'retry by bob; earlier: retry by ann; earlier: down [attempts=0 unsent=60]', 1, true, 60"
  })
  void aCrashOrAnEarlierReleaseVoidsTheRecord(String note, int attempt, boolean maySend, long age) {
    assertThat(AttemptHistory.in(note).orElseThrow().before(attempt).sent())
        .isEqualTo(new SentRequests(maySend, age));
  }

  @Test
  void theDerivationOfNamedKeysDoesNotChange() {
    Task task = new Task("mail", "17", Optional.empty(), 1, 1, Duration.ZERO);

    assertThat(task.keyFor("charge")).hasToString("9c3d186c-af9b-4d1e-b91d-8e5653664646");
    assertThatIllegalArgumentException().isThrownBy(() -> task.keyFor(" "));
  }
}
