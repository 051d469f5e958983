package dev.synod.cli.prove;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.cli.Synod.Outcome;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/** Builds the examples for {@code prove --jar} as the guide says, and runs them. */
final class ExampleJar {

  private ExampleJar() {}

  /** Builds an example in a new subdirectory, after editing each of its source files. */
  static Path build(Path example, Path directory, UnaryOperator<String> edit) throws IOException {
    Path build = Files.createTempDirectory(directory, "build");
    String classes = build.resolve("classes").toString();
    List<String> javac =
        new ArrayList<>(
            List.of("-proc:none", "-cp", System.getProperty("java.class.path"), "-d", classes));
    try (Stream<Path> files = Files.walk(example)) {
      for (Path source : files.filter(file -> file.toString().endsWith(".java")).toList()) {
        String text = edit.apply(Files.readString(source));
        javac.add(Files.writeString(build.resolve(source.getFileName()), text).toString());
      }
    }
    run("javac", javac.toArray(String[]::new));
    Path jar = build.resolve("example.jar");
    run("jar", "cf", jar.toString(), "-C", classes, ".", "-C", example.toString(), "META-INF");
    return jar;
  }

  static void run(String tool, String... arguments) {
    StringWriter said = new StringWriter();
    PrintWriter out = new PrintWriter(said, true);
    int status = ToolProvider.findFirst(tool).orElseThrow().run(out, out, arguments);
    assertThat(status).as(said.toString()).isZero();
  }

  /** Runs {@code prove}, which writes its report to {@code out} next to the jar. */
  static Outcome prove(Path jar, String arguments) {
    List<String> all = new ArrayList<>(List.of("prove", "--jar", jar.toString()));
    all.addAll(List.of(arguments.split(" ", -1)));
    all.addAll(List.of("-o", jar.resolveSibling("out").toString()));
    return Synod.run(all.toArray(String[]::new));
  }
}
