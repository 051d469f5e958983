package dev.synod.cli.hunt;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A service that loses updates, with an ordinary test of it, and tests that must not matter. */
record WalletProject(Path directory) {

  static final String SPRING_BOOT = "4.2.0";

  /** Writes the sources. The test of the service is in the given source set. */
  void writeSources(String module, String sourceSet) throws IOException {
    write(
        module + "src/main/java/bank/Bank.java",
        """
        package bank;

        @org.springframework.boot.autoconfigure.SpringBootApplication
        public class Bank {}
        """);
    write(
        module + "src/main/java/bank/Wallets.java",
        """
        package bank;

        import org.springframework.jdbc.core.JdbcTemplate;

        @org.springframework.stereotype.Service
        public class Wallets {
          private final JdbcTemplate sql;

          Wallets(JdbcTemplate sql) {
            this.sql = sql;
          }

          @org.springframework.transaction.annotation.Transactional
          public void deposit(int amount) {
            int balance = sql.queryForObject("select balance from wallet where id = 1", int.class);
            sql.update("update wallet set balance = ? where id = 1", balance + amount);
          }
        }
        """);
    write(
        module + "src/main/resources/schema.sql",
        """
        create table wallet (id int primary key, balance int not null);
        insert into wallet values (1, 100);
        """);
    writeTests(module, sourceSet);
  }

  private void writeTests(String module, String sourceSet) throws IOException {
    write(
        module + "src/" + sourceSet + "/java/bank/WalletsIT.java",
        """
        package bank;

        import static org.junit.jupiter.api.Assertions.assertEquals;

        @org.springframework.boot.test.context.SpringBootTest
        class WalletsIT {
          @org.springframework.beans.factory.annotation.Autowired Wallets wallets;

          @org.junit.jupiter.api.Test
          void deposits() {
            assertEquals("kept", System.getProperty("own"));
            assertEquals("it's \\"given\\"", System.getProperty("given"));
            wallets.deposit(10);
          }
        }
        """);
    write(module + "src/test/java/bank/FailingTest.java", failing("FailingTest"));
    write(module + "src/test/java/bank/OtherTest.java", failing("OtherTest"));
  }

  static String failing(String name) {
    return """
    package bank;

    class %s {
      @org.junit.jupiter.api.Test
      void fails() {
        throw new AssertionError("%<s has run");
      }
    }
    """
        .formatted(name);
  }

  void write(String name, String text) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  /** The contents of all files outside the build directories. */
  Map<Path, String> files() throws IOException {
    Map<Path, String> contents = new TreeMap<>();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path name = directory.relativize(file);
        if (!name.toString().matches("(\\w+.)?(target|build|\\.gradle)[/\\\\].*")) {
          contents.put(name, Files.readString(file));
        }
      }
    }
    return contents;
  }
}
