package dev.synod.repairs;

import dev.synod.core.fault.Repair;
import dev.synod.driver.report.Suspicions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** One version of a case, as a project with the parts of the shop that the case uses. */
record ShopProject(RepairCase source, RepairCase.Version version, Path directory) {

  private static final Path MAIN = RepairCase.SHOP.resolve("src/main");
  private static final Pattern JPA = Pattern.compile("Repository|@Entity");

  /**
   * Writes the project. The name of its directory ends its package, so that projects can share a
   * JVM.
   */
  ShopProject write() throws IOException {
    String code = source.code(version);
    writeJava("main", "Desk", template("Desk").formatted(code));
    writeJava(
        "test", "DeskTest", template("DeskTest").formatted(source.directive(version, "test")));
    if (source.isSimulated()) {
      writeJava(
          "test",
          "DeskSimulation",
          template("DeskSimulation").formatted(source.directive(version, "simulation")));
    }
    for (String entity : List.of("Wallet", "Customer")) {
      for (String name :
          code.contains(entity + "Repository")
              ? List.of(entity, entity + "Repository")
              : List.<String>of()) {
        writeJava(
            "main",
            name,
            Files.readString(MAIN.resolve("java/com/example/shop/" + name + ".java")));
      }
    }
    String sql = source.directive(version, "sql");
    String tables =
        Files.readAllLines(MAIN.resolve("resources/schema.sql")).stream()
            .filter(line ->
                Pattern.compile(
                        "(?i)(from|into|update|table|on|Autowired) "
                            + line.split(" ", -1)[5]
                            + "(Repository)?\\b")
                    .matcher(code + sql)
                    .find())
            .collect(Collectors.joining("\n", "", "\n"));
    writeFile("src/main/resources/schema.sql", tables + sql + "select 1;");
    writeFile(
        "src/main/resources/application.properties",
        (source.isHunted() ? "spring.http.clients.read-timeout=5s\n" : "")
            + source.directive(version, "set"));
    writeFile("pom.xml", "<project><artifactId>shop</artifactId></project>");
    return this;
  }

  /** Returns whether the source has entities. Without any, Hibernate need not start. */
  static boolean usesJpa(Path directory) throws IOException {
    return JPA.matcher(Files.readString(sourceOf(directory, "main", "Desk"))).find();
  }

  /** Writes a project with the members of its controller, and directives as in the tables. */
  static ShopProject of(String code, Path directory) throws IOException {
    return new ShopProject(
            new RepairCase(Repair.LOCK_ROW, "", code.lines().map(line -> "   " + line).toList()),
            RepairCase.Version.FAULTY,
            directory)
        .write();
  }

  static String packageOf(Path directory) {
    return "com.example.shop." + directory.getFileName();
  }

  Suspicions review() {
    return Suspicions.read(directory, directory, Duration.ofMinutes(5));
  }

  static Path sourceOf(Path directory, String set, String name) {
    return directory.resolve(
        "src/%s/java/%s/%s.java".formatted(set, packageOf(directory).replace('.', '/'), name));
  }

  private static String template(String name) throws IOException {
    return Files.readString(Path.of("src/test/resources", name + ".txt"));
  }

  private void writeJava(String set, String name, String text) throws IOException {
    writeFile(
        sourceOf(directory, set, name).toString(),
        text.replace("com.example.shop;", packageOf(directory) + ";"));
  }

  private void writeFile(String name, String text) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(Objects.requireNonNull(file.getParent()));
    Files.writeString(file, text);
  }

  @Override
  public String toString() {
    return source + " (" + version + ", " + directory.getFileName() + ")";
  }
}
