package dev.synod.cli.check;

import dev.synod.cli.terminal.InputFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The histories that etcd's robustness tests write: a file for each client, in folders side by
 * side. One client alone reads what others wrote, so all files are read together.
 */
final class ClientFiles {

  private static final String NAME = "operations.json";
  private static final Pattern FOLDER = Pattern.compile("client-\\d+");

  private ClientFiles() {}

  /** The files of all clients, if the path is the folder of a run or one of its files. */
  static List<Path> at(Path path) {
    Path client = path.toAbsolutePath().getParent();
    boolean file = NAME.equals(String.valueOf(path.getFileName()));
    Path run = file && client != null && isClient(client) ? client.getParent() : path;
    if (run == null || !Files.isDirectory(run)) {
      return List.of();
    }
    try (Stream<Path> folders = Files.list(run)) {
      return folders
          .filter(ClientFiles::isClient)
          .map(folder -> folder.resolve(NAME))
          .filter(Files::isRegularFile)
          .sorted(Comparator.comparing(Path::toString))
          .toList();
    } catch (IOException broken) {
      throw InputFiles.unreadable(run, broken);
    }
  }

  private static boolean isClient(Path folder) {
    return FOLDER.matcher(String.valueOf(folder.getFileName())).matches();
  }
}
