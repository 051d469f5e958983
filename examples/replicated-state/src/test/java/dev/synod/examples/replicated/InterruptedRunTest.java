package dev.synod.examples.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.synod.testing.Large;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests the moments at which the end of a run could leave a process behind. */
@Large
class InterruptedRunTest {

  private final ChildProcesses children = new ChildProcesses();

  @Test
  void aMemberThatWaitsForTheStoreEndsWithItsInput() throws Exception {
    try (ServerSocket store = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      Process member = children.start(memberOf(store));
      try (Socket unanswered = store.accept()) {
        assertThat(unanswered.getInputStream().read()).isNotNegative();

        member.getOutputStream().close();

        assertThat(member.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(member.exitValue()).isZero();
      }
    } finally {
      children.killAll();
    }
  }

  @Test
  void theKillEndsEachChildAndRefusesFurtherOnes() throws Exception {
    try (ServerSocket store = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      Process member = children.start(memberOf(store));

      children.killAll();

      assertThat(member.waitFor(1, TimeUnit.MINUTES)).isTrue();
      assertThatIOException().isThrownBy(() -> children.start(memberOf(store)));
    }
  }

  private static ProcessBuilder memberOf(ServerSocket store) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var command =
        new ProcessBuilder(
            java, "-cp", System.getProperty("java.class.path"), Member.class.getName());
    command.environment().put("STORE", "jdbc:h2:tcp://127.0.0.1:" + store.getLocalPort() + "/none");
    return command;
  }
}
