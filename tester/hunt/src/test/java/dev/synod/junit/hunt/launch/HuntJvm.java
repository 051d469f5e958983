package dev.synod.junit.hunt.launch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.junit.hunt.result.Entry;
import dev.synod.junit.hunt.result.EntryReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A JVM that hunts in an application without tests. Its directory has the settings and results. */
public record HuntJvm(Path folder, Class<?> application) {
  /** A class in a package of Synod is application code only in the directory of the hunt. */
  public void copyApplication() throws IOException {
    for (Class<?> type : application.getNestMembers()) {
      String name = type.getName().replace('.', '/') + ".class";
      Files.createDirectories(folder.resolve(name).getParent());
      try (InputStream bytes = type.getResourceAsStream("/" + name)) {
        Files.copy(bytes, folder.resolve(name));
      }
    }
  }

  public Process start(Path programs) throws IOException {
    return start(programs, library -> true);
  }

  public Process start(Path programs, Predicate<String> libraries) throws IOException {
    String classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(libraries)
            .collect(Collectors.joining(File.pathSeparator));
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> option.startsWith("-javaagent:"))
        .forEach(command::add);
    command.addAll(
        List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-Djava.io.tmpdir=" + folder,
            "-Dsynod.hunt=" + folder,
            "-Dsynod.hunt.servers=" + programs,
            "-cp",
            folder + File.pathSeparator + classPath,
            Launch.class.getName(),
            application.getName(),
            folder.toString()));
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("log").toFile())
        .start();
  }

  public List<Entry> entriesOf(Process jvm) throws Exception {
    try {
      // The limit only ends a JVM that hangs. A full run has six modules share two cores.
      assertThat(jvm.waitFor(20, TimeUnit.MINUTES)).isTrue();
    } finally {
      jvm.destroy();
      System.out.println(Files.readString(folder.resolve("log")));
    }
    return new EntryReader(folder).next();
  }
}
