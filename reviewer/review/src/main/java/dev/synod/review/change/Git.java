package dev.synod.review.change;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads a repository with plumbing commands. Unlike {@code archive}, {@code checkout} and {@code
 * diff}, these apply no attributes, run no filters, and write nothing.
 */
record Git(Path program, Path root) {

  private static final String DEEPEN =
      "run git fetch --unshallow origin '+refs/heads/*:refs/remotes/origin/*', or set"
          + " fetch-depth: 0 for actions/checkout";

  /** A file, link or submodule of a commit, with its path below the root. */
  record Entry(String mode, String object, String path) {
    boolean isLink() {
      return mode.equals("120000");
    }

    boolean isSubmodule() {
      return mode.equals("160000");
    }
  }

  /** Finds the repository of a directory. */
  static Git of(Path directory, String searchPath) throws HistoryException, IOException {
    // A relative entry could lead to a program of the reviewed repository.
    Path program =
        Stream.of(searchPath.split(File.pathSeparator, -1))
            .map(entry -> new File(entry, File.separatorChar == '/' ? "git" : "git.exe"))
            .filter(file -> file.isAbsolute() && file.isFile() && file.canExecute())
            .findFirst()
            .orElseThrow(() -> new HistoryException("git is not on the PATH; install Git"))
            .toPath();
    Optional<String> root = new Git(program, directory).output("rev-parse", "--show-toplevel");
    if (root.isEmpty()) {
      throw new HistoryException(
          directory
              + " is in no work tree that Git can read; review a clone, or run git status"
              + " there for the cause");
    }
    return new Git(program, Path.of(root.get()).toRealPath());
  }

  /** Returns the commit at which HEAD left a ref. What the ref gained later is not the change's. */
  String mergeBase(String ref) throws HistoryException, IOException {
    if (ref.isBlank() || ref.startsWith("-") || ref.startsWith("^") || ref.contains("..")) {
      throw new HistoryException(
          "found \"" + ref + "\", expected one branch, tag or commit, such as origin/main");
    }
    Optional<String> commit = output("rev-parse", "--verify", "--quiet", ref + "^{commit}");
    Optional<String> base = commit.isEmpty() ? commit : output("merge-base", commit.get(), "HEAD");
    if (base.isPresent()) {
      return base.get();
    }
    if (output("rev-parse", "--is-shallow-repository").orElse("").equals("true")) {
      throw new HistoryException("this shallow clone lacks the history of " + ref + "; " + DEEPEN);
    }
    throw new HistoryException(
        commit.isEmpty()
            ? "no commit is named "
                + ref
                + "; run git fetch, and select a name from git branch --all"
            : ref
                + " shares no history with HEAD; name the branch from which this one was started");
  }

  List<Entry> entries(String commit) throws IOException {
    return records("ls-tree", "-r", "-z", commit).stream()
        .map(line -> line.split("[ \t]", 4))
        .map(fields -> new Entry(fields[0], fields[2], fields[3]))
        .toList();
  }

  /** Returns the paths in the work tree that are tracked or not ignored. */
  List<String> files() throws IOException {
    return records("ls-files", "-z", "--cached", "--others", "--exclude-standard");
  }

  /** Writes the content of each entry to a new file. That of a link is its target. */
  void write(Map<Path, Entry> files) throws HistoryException, IOException {
    Process process = start("cat-file", "--batch");
    try (OutputStream requests = process.getOutputStream();
        InputStream replies = process.getInputStream()) {
      for (Map.Entry<Path, Entry> each : files.entrySet()) {
        requests.write((each.getValue().object() + "\n").getBytes(StandardCharsets.UTF_8));
        requests.flush();
        String[] header = line(replies).split(" ", -1);
        if (header.length != 3) {
          throw new HistoryException(
              "this clone lacks the earlier content of "
                  + each.getValue().path()
                  + "; clone without --filter and without a sparse checkout");
        }
        copy(replies, Long.parseLong(header[2]), each.getKey());
        replies.skipNBytes(1);
      }
    } finally {
      process.destroy();
    }
  }

  private static String line(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
      line.append((char) next);
    }
    return line.toString();
  }

  private static void copy(InputStream in, long bytes, Path file) throws IOException {
    int blockBytes = 1 << 16;
    Files.createDirectories(file.resolveSibling(""));
    try (OutputStream out = Files.newOutputStream(file)) {
      for (long left = bytes; left > 0; left -= blockBytes) {
        out.write(in.readNBytes((int) Math.min(left, blockBytes)));
      }
    }
  }

  private List<String> records(String... arguments) throws IOException {
    String text =
        output(arguments).orElseThrow(() -> new IOException("git " + arguments[0] + " failed"));
    return Stream.of(text.split("\0", -1)).filter(each -> !each.isEmpty()).toList();
  }

  /** Returns the output of a command, or nothing if the command fails. */
  private Optional<String> output(String... arguments) throws IOException {
    Process process = start(arguments);
    try (InputStream out = process.getInputStream()) {
      String text = new String(out.readAllBytes(), StandardCharsets.UTF_8).stripTrailing();
      return process.onExit().join().exitValue() == 0 ? Optional.of(text) : Optional.empty();
    } finally {
      process.destroy();
    }
  }

  private Process start(String... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(program.toString(), "-C", root.toString(), "-c", "core.fsmonitor="));
    command.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
    // A hook inherits these, relative to another directory.
    List.of("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE").forEach(builder.environment()::remove);
    // A partial clone would otherwise download missing objects into the repository.
    builder.environment().put("GIT_NO_LAZY_FETCH", "1");
    builder.environment().put("GIT_ALLOW_PROTOCOL", "");
    return builder.start();
  }
}
