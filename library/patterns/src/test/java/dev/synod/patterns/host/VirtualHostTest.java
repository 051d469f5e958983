package dev.synod.patterns.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class VirtualHostTest {

  @Test
  void aThreadThatTheWorkLeavesGetsNoFurtherTurn() throws InterruptedException {
    VirtualHost host = new VirtualHost(1);
    CountDownLatch ran = new CountDownLatch(1);

    host.run(() -> host.start("left", ran::countDown));

    assertThat(ran.await(50, TimeUnit.MILLISECONDS)).isFalse();
  }
}
