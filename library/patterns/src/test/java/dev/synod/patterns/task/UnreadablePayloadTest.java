package dev.synod.patterns.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.task.TaskProblem.Kind;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** Tasks that a newer version of the application has added. */
class UnreadablePayloadTest {
  private final QueueWorld world = new QueueWorld();

  enum OldSize {
    SMALL
  }

  enum NewSize {
    SMALL,
    LARGE
  }

  record OldParcel(OldSize size) {}

  record NewParcel(NewSize size) {}

  record NumberedParcel(int size) {}

  private <T> Tasks<T> producer(ResultCodec<T> codec) throws SQLException {
    Connection connection = world.store.connect();
    connection.setAutoCommit(true);
    return world.process().of("mail", codec).in(connection);
  }

  private TaskQueues oldWorker() {
    TaskQueues queues = world.process();
    queues
        .of("mail", OldParcel.class)
        .handle(
            TaskOptions.DEFAULT.withAttempts(1), (parcel, task) -> world.handled.add(task.id()));
    return queues;
  }

  @Test
  void aNewConstantWaitsInTheOrderOfItsKeyForAWorkerThatKnowsIt() {
    world.host.run(() -> {
      Tasks<NewParcel> parcels = producer(ResultCodec.of(NewParcel.class));
      parcels.inOrderOf("a").add("new", new NewParcel(NewSize.LARGE));
      parcels.inOrderOf("a").add("behind", new NewParcel(NewSize.SMALL));
      parcels.inOrderOf("b").add("other", new NewParcel(NewSize.SMALL));
      TaskQueues old = oldWorker();
      world.pass(300);
      assertThat(world.handled).containsExactly("other");
      assertThat(world.task("new").state()).isEqualTo(TaskState.WAITING);
      assertThat(world.task("new").attempts()).isZero();
      assertThat(world.task("new").note()).contains("waiting for a worker", "LARGE");
      assertThat(old.problems()).extracting(TaskProblem::kind).containsExactly(Kind.UNREADABLE);
      assertThat(world.reporting.reports).singleElement().asString().contains("task 'new'");

      parcels.handle((parcel, task) -> world.handled.add(task.id()));
      world.pass(200);
      assertThat(world.handled).containsExactly("other", "new", "behind");
      assertThat(old.problems()).isEmpty();
    });
  }

  @Test
  void aChangedTypeAndAnotherCodecWaitToo() {
    world.host.run(() -> {
      producer(ResultCodec.of(NumberedParcel.class)).add("type", new NumberedParcel(3));
      producer(ResultCodec.text()).add("codec", "large");
      TaskQueues old = oldWorker();
      world.pass(60);
      assertThat(world.store.statistics("mail").dead()).isZero();
      assertThat(world.task("codec").note()).contains("format 'text' version 1");
      assertThat(old.problems()).extracting(TaskProblem::id).containsOnly("type", "codec");
    });
  }
}
