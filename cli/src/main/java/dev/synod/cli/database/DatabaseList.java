package dev.synod.cli.database;

import dev.synod.cli.terminal.BadInputException;
import dev.synod.cli.terminal.InputFiles;
import dev.synod.cli.terminal.OutputFiles;
import dev.synod.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** The file beside the requirements that lists the databases of the present system. */
public final class DatabaseList {

  public static final String FILE = "databases.txt";

  private DatabaseList() {}

  /** Refuses to replace a list. */
  public static void requireNone(Path folder) {
    OutputFiles.requireNone(folder.resolve(FILE));
  }

  /** Whether a folder has a list. */
  public static boolean isIn(Path folder) {
    return Files.exists(folder.resolve(FILE));
  }

  /** Writes the list. */
  public static void write(Path folder, List<DatabaseAddress> addresses, Terminal terminal) {
    String urls = addresses.stream().map(DatabaseAddress::url).collect(Collectors.joining("\n"));
    String head =
        "# Database URLs for ./synod review and measure, one per line. Do not add passwords.\n";
    OutputFiles.write(folder, FILE, head + urls + "\n", terminal);
  }

  /** A URL in place of the folder is cut off where its credentials may begin. */
  private static String withoutSecrets(Path folder) {
    return folder
        .toString()
        .replaceFirst("(?s)^((?:jdbc:)?\\w{2,}:)(?=.*[@?;]).*", "$1...")
        .replaceFirst("(?is)(password\\s*=).*", "$1...");
  }

  /** Reads the list. */
  public static List<DatabaseAddress> read(Path folder) {
    Path file = folder.resolve(FILE);
    if (Files.notExists(file) || !Files.isDirectory(folder)) {
      String problem =
          Files.isDirectory(folder)
              ? file + ": no such file"
              : "\"" + withoutSecrets(folder) + "\" is not a directory";
      throw new BadInputException(
          problem + ". This command takes a directory created by ./synod init --from URL");
    }
    try {
      List<DatabaseAddress> addresses =
          Files.readAllLines(file).stream()
              .map(line -> line.replace("\uFEFF", "").strip())
              .filter(line -> !line.isEmpty() && !line.startsWith("#"))
              .map(line -> DatabaseAddress.of(file.toString(), line))
              .toList();
      if (addresses.isEmpty()) {
        throw new BadInputException(file + ": no database URLs. Add one URL per line");
      }
      return addresses;
    } catch (IOException broken) {
      throw InputFiles.unreadable(file, broken);
    }
  }
}
