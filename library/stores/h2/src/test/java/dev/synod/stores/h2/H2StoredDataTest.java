package dev.synod.stores.h2;

import dev.synod.patterns.conformance.StoredData;
import dev.synod.patterns.conformance.StoredDataContract;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.CoordinationStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A file of the first format is opened by this version. */
class H2StoredDataTest {

  @TempDir private Path folder;

  @Nested
  class Format1 implements StoredDataContract {
    private H2Store store;

    @BeforeEach
    void open() throws IOException {
      InputStream data = H2StoredDataTest.class.getResourceAsStream("format-1.mv.db.gz");
      try (InputStream file = new GZIPInputStream(Objects.requireNonNull(data))) {
        Files.copy(file, folder.resolve("store.mv.db"));
      }
      store = H2Store.open(folder.resolve("store"), Durability.PROCESS_CRASH);
    }

    @AfterEach
    void close() {
      store.close();
    }

    @Override
    public CoordinationStore store() {
      return store;
    }

    /** The database's time passes by itself. */
    @Override
    public void tick() {}
  }

  @Test
  @Tag("recording")
  void recordWhatThisVersionWrites() throws Exception {
    Path file = folder.resolve("store");
    try (H2Store store = H2Store.open(file, Durability.PROCESS_CRASH)) {
      StoredData.write(store);
    }
    try (Connection connection = DriverManager.getConnection("jdbc:h2:" + file, "synod", "");
        Statement statement = connection.createStatement()) {
      StoredData.moveToTheFuture(connection);
      statement.execute("shutdown compact");
    }
    try (OutputStream out =
        new GZIPOutputStream(Files.newOutputStream(Path.of("target", "format.mv.db.gz")))) {
      Files.copy(folder.resolve("store.mv.db"), out);
    }
  }
}
