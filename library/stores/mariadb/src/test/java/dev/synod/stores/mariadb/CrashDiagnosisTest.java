package dev.synod.stores.mariadb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.conformance.RestartContract.Verification;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

/**
 * The recording is the redo log of a real crash of MariaDB 10.11.19 under the restart test's
 * workload, whose recovery corrupted an index. It keeps only the last blocks, and its checkpoint
 * was moved to the first of them.
 */
class CrashDiagnosisTest {

  private static final StaleRedo RECORDED = new StaleRedo(31_598, 1_170);

  @TempDir private Path data;
  @TempDir private Path scratch;
  private Path log;
  private int recoveries;

  @BeforeEach
  void unpack() throws IOException {
    log = data.resolve(CrashDiagnosis.REDO_LOG);
    try (InputStream recording =
        new GZIPInputStream(getClass().getResourceAsStream("stale-redo.gz"))) {
      Files.copy(recording, log);
    }
  }

  @Test
  void theStaleRecordsOfARealCrashAreFound() throws IOException {
    assertThat(StaleRedo.find(log)).contains(RECORDED);
  }

  @Test
  void leftoversBehindTheEndMarkAreHarmless() throws IOException {
    RECORDED.restoreEndMark(log);

    assertThat(StaleRedo.find(log)).isEmpty();
  }

  @Test
  void leftoversBehindAWrongChecksumAreHarmless() throws IOException {
    edit(bytes -> bytes[RECORDED.offset() - 1] ^= 1);

    assertThat(StaleRedo.find(log)).isEmpty();
  }

  @Test
  void leftoversBehindARecordOfAnotherPassAreHarmless() throws IOException {
    edit(bytes -> bytes[RECORDED.offset() - 5] = 0);

    assertThat(StaleRedo.find(log)).isEmpty();
  }

  @Test
  void aLogThatHasLostItsEndIsNotStale() throws IOException {
    for (int end = RECORDED.offset(); end > StaleRedo.HEADER_BYTES; end -= 97) {
      int lostFrom = end;
      edit(bytes -> Arrays.fill(bytes, lostFrom, bytes.length, (byte) 0));

      assertThat(StaleRedo.find(log)).as("cut at %d", end).isEmpty();
    }
  }

  @Test
  void anotherFormatIsNotInterpreted() throws IOException {
    edit(bytes -> bytes[0] ^= (byte) 0x80);

    assertThat(StaleRedo.find(log)).isEmpty();
  }

  @Test
  void aLossThatTheEndMarkPreventsIsTheServersFault() {
    assertThatThrownBy(() ->
            verify(() ->
                assertThat(Files.readAllBytes(log)[RECORDED.offset()]).as("lost write").isZero()))
        .isInstanceOf(TestAbortedException.class)
        .hasMessageContainingAll("Known MariaDB defect", "1170 bytes", "lost write");
  }

  @Test
  void aLossThatRemainsWithTheEndMarkFailsTheTest() {
    assertThatThrownBy(() -> verify(this::loseWrite))
        .isInstanceOf(AssertionError.class)
        .hasMessage("lost in recovery 1");
  }

  @Test
  void aLossWithoutStaleRecordsFailsAtOnce() throws IOException {
    RECORDED.restoreEndMark(log);

    assertThatThrownBy(() -> verify(this::loseWrite)).isInstanceOf(AssertionError.class);
    assertThat(recoveries).isOne();
  }

  @Test
  void staleRecordsThatDoNoHarmPass() throws Exception {
    verify(() -> recoveries++);

    assertThat(recoveries).isOne();
  }

  private void loseWrite() {
    throw new AssertionError("lost in recovery " + ++recoveries);
  }

  private void verify(Verification recovery) throws Exception {
    new CrashDiagnosis(data, scratch, report -> {}).verify(() -> {}, recovery);
  }

  private void edit(Consumer<byte[]> change) throws IOException {
    byte[] bytes = Files.readAllBytes(log);
    change.accept(bytes);
    Files.write(log, bytes);
  }
}
