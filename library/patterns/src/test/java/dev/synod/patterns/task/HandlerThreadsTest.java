package dev.synod.patterns.task;

import static dev.synod.patterns.task.QueueWorld.add;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.queue.MemoryTaskStore;
import dev.synod.patterns.task.QueueWorld.Mail;
import dev.synod.testing.Large;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The real threads in which handlers run. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
class HandlerThreadsTest {
  private static final ThreadLocal<String> USER = new InheritableThreadLocal<>();
  private final MemoryTaskStore store = new MemoryTaskStore(new JvmHost());

  private Tasks<Mail> filled(TaskQueues queues, String name, int count) throws SQLException {
    Tasks<Mail> tasks = queues.of(name, Mail.class);
    try (Connection connection = store.connect()) {
      for (int id = 0; id < count; id++) {
        add(tasks.in(connection), "task " + id);
      }
      connection.commit();
    }
    return tasks;
  }

  @Test
  void handlersThatComputeOnAllCpusDoNotStallAnotherQueue() throws Exception {
    computeAfter(0);
  }

  @Test
  @Large
  void neitherDoTheyAfterABurstOfFastTasks() throws Exception {
    computeAfter(500);
  }

  private void computeAfter(int fast) throws Exception {
    int cpus = Runtime.getRuntime().availableProcessors();
    CountDownLatch computing = new CountDownLatch(cpus);
    CountDownLatch sent = new CountDownLatch(fast + 1);
    AtomicInteger begun = new AtomicInteger();
    AtomicBoolean over = new AtomicBoolean();
    try (TaskQueues queues = TaskQueues.over(store)) {
      filled(queues, "report", fast + cpus)
          .handle(
              TaskOptions.DEFAULT.withConcurrency(cpus),
              (mail, task) -> {
                if (begun.incrementAndGet() > fast) {
                  computing.countDown();
                  while (!over.get()) {
                    Thread.onSpinWait();
                  }
                }
              });
      try {
        computing.await();
        filled(queues, "mail", fast + 1).handle((mail, task) -> sent.countDown());
        assertThat(sent.await(60, TimeUnit.SECONDS)).isTrue();
      } finally {
        over.set(true);
      }
    }
  }

  @Test
  void aThreadLocalValueDoesNotReachTheNextTask() throws Exception {
    CountDownLatch done = new CountDownLatch(500);
    AtomicInteger leaks = new AtomicInteger();
    try (TaskQueues queues = TaskQueues.over(store)) {
      filled(queues, "mail", 500)
          .handle((mail, task) -> {
            leaks.addAndGet(USER.get() == null ? 0 : 1);
            USER.set(task.id());
            done.countDown();
          });
      done.await();
    }
    assertThat(leaks).hasValue(0);
  }

  @Test
  void aQueueCanChooseVirtualThreads() throws Exception {
    BlockingQueue<Thread> threads = new LinkedBlockingQueue<>();
    try (TaskQueues queues = TaskQueues.over(store)) {
      filled(queues, "mail", 1)
          .inVirtualThreads()
          .handle((mail, task) -> threads.add(Thread.currentThread()));
      assertThat(threads.take().isVirtual()).isTrue();
    }
  }

  @Test
  @Large
  void afterAHandlerHasHungOnASocketTheTimeoutEndsTheNextRead() throws Exception {
    BlockingQueue<String> ended = new LinkedBlockingQueue<>();
    CountDownLatch busy = new CountDownLatch(1);
    CountDownLatch over = new CountDownLatch(1);
    InetAddress loopback = InetAddress.getLoopbackAddress();
    TaskOptions options = TaskOptions.DEFAULT.withConcurrency(1).withTimeout(Duration.ofSeconds(1));
    try (TaskQueues queues = TaskQueues.over(store, Observer.none());
        ServerSocket silent = new ServerSocket(0, 9, loopback)) {
      // Another queue has the turn to use virtual threads.
      filled(queues, "busy", 1_000)
          .handle(
              TaskOptions.DEFAULT.withConcurrency(16),
              (mail, task) -> {
                if (Thread.currentThread().isVirtual() || task.id().equals("task 999")) {
                  busy.countDown();
                  over.await();
                }
              });
      busy.await();
      filled(queues, "mail", 2)
          .handle(
              options,
              (mail, task) -> {
                try (Socket socket = new Socket(loopback, silent.getLocalPort())) {
                  socket.getInputStream().readAllBytes();
                } finally {
                  ended.add(task.id());
                }
              });
      String interrupted = ended.poll(60, TimeUnit.SECONDS);
      over.countDown();
      assertThat(interrupted).isNotNull();
      assertThat(queues.problems().getFirst().reason()).contains("HandlerThreadsTest.java");
    }
  }
}
