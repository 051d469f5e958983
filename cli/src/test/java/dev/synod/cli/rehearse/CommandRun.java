package dev.synod.cli.rehearse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Main;
import dev.synod.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * A finished run of the command in a process of its own, because a process can run only one
 * rehearsal at a time.
 *
 * @param output both streams, without line wrapping
 * @param advised the options that the output recommends for another run
 */
record CommandRun(int status, String output, String advised) {

  /** Runs the command in a directory, with arguments as they are typed in a shell. */
  static CommandRun of(Path folder, String arguments) throws IOException {
    Tier.requireIntegration("sh");
    ProcessBuilder builder =
        new ProcessBuilder(
                "sh",
                "-c",
                "exec \"$0\" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp \"$@\" " + arguments,
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                System.getProperty("java.class.path"),
                Main.class.getName())
            .directory(folder.toFile())
            .redirectErrorStream(true);
    // A client command would otherwise run as a user who cannot read the test's directory.
    builder.environment().remove("SUDO_UID");
    Process process = builder.start();
    String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new CommandRun(
        process.onExit().join().exitValue(),
        text.replaceAll("\\s+", " "),
        text.lines().filter(line -> line.startsWith("    --set")).findFirst().orElse(""));
  }

  /** Fails with the output unless the command had this exit status. */
  CommandRun expecting(int expected) {
    assertThat(status).as(output).isEqualTo(expected);
    return this;
  }
}
