package dev.synod.patterns.crash;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A worker process, seen from its parent. It ends with the parent. */
final class WorkerProcess implements AutoCloseable {

  private final Process process;
  private final BufferedReader output;
  private final Thread reaper;

  private WorkerProcess(Process process) {
    this.process = process;
    this.output =
        new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
    this.reaper = new Thread(process::destroyForcibly);
    Runtime.getRuntime().addShutdownHook(reaper);
  }

  /** Starts one. It says that it is ready, and waits to be told to begin. */
  static WorkerProcess start(CrashSite site, Assignment assignment, ClassArchive archive)
      throws IOException {
    List<String> command = new ArrayList<>(site.workerCommand());
    command.addAll(assignment.arguments());
    return start(command, archive);
  }

  /** Starts the class that comes first, with the arguments that follow. */
  static WorkerProcess start(List<String> main, ClassArchive archive) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of("-Xmx256m", "-Xshare:auto", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    command.addAll(List.of("-XX:-UsePerfData", "-Xlog:disable", "-Xlog:all=error:stderr"));
    // Bytecode verification is a large part of the startup time.
    command.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"));
    command.addAll(archive.options());
    command.addAll(List.of("-cp", archive.classPath()));
    command.addAll(main);
    return new WorkerProcess(
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start());
  }

  /** Tells it a number. */
  void tell(long number) throws IOException {
    process.getOutputStream().write((number + "\n").getBytes(StandardCharsets.UTF_8));
    process.getOutputStream().flush();
  }

  /** What it says next. */
  WorkerMessage hear() throws IOException {
    String text = output.readLine();
    if (text == null) {
      int status = process.onExit().join().exitValue();
      throw new AssertionError("the worker ended by itself with status " + status);
    }
    return heard(text);
  }

  private static WorkerMessage heard(String text) {
    WorkerMessage line = WorkerMessage.parse(text);
    if (line instanceof WorkerMessage.Failed(String reason)) {
      throw new AssertionError("the worker failed: " + reason);
    }
    return line;
  }

  /** Kills it, and returns what it had said: a line that was cut short was not said. */
  List<WorkerMessage> killed() throws IOException, InterruptedException {
    // Through the handle: it leaves the pipe open, and what is in it can be read.
    process.toHandle().destroyForcibly();
    StringBuilder rest = new StringBuilder();
    for (int character = output.read(); character >= 0; character = output.read()) {
      rest.append((char) character);
    }
    process.waitFor();
    String whole = rest.substring(0, rest.lastIndexOf("\n") + 1);
    return whole.lines().map(WorkerProcess::heard).toList();
  }

  /** Lets it end in order, and waits for that. */
  void dismiss() throws IOException, InterruptedException {
    process.getOutputStream().close();
    while (output.read() >= 0) {
      // Its last words, for which there has to be room in the pipe.
    }
    process.waitFor();
  }

  /** SIGSTOP: none of its threads runs until it is continued, and nobody tells it afterwards. */
  void pause() throws IOException, InterruptedException {
    signal("STOP");
  }

  /** SIGCONT. */
  void resume() throws IOException, InterruptedException {
    signal("CONT");
  }

  private void signal(String name) throws IOException, InterruptedException {
    Process kill = new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start();
    if (kill.waitFor() != 0) {
      throw new AssertionError("could not send " + name + " to the worker");
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
    Runtime.getRuntime().removeShutdownHook(reaper);
  }
}
