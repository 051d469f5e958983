package dev.synod.patterns.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.framework.Scope;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.work.StrictMode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StrictSagaTest {

  private final Scope strict = StrictMode.enable();

  @AfterEach
  void disableStrictMode() {
    strict.close();
  }

  @Test
  void aCodecThatWritesLessThanItHasReadLeavesTheSagaToAnotherVersion() {
    ResultCodec<String> firstWord =
        new ResultCodec<>() {
          @Override
          public String id() {
            return "words";
          }

          @Override
          public int version() {
            return 1;
          }

          @Override
          public Bytes encode(String words) {
            return Bytes.utf8(words);
          }

          @Override
          public String decode(Bytes stored, int version) {
            return stored.toUtf8().split(" ", 2)[0];
          }
        };
    Progress progress = Progress.sample("ship+", Progress.Phase.FORWARD);

    assertThat(new SagaData<>(firstWord, progress.with(firstWord, "hat")).reservation()).isEmpty();
    assertThat(new SagaData<>(firstWord, progress.with(firstWord, "hat express")).reservation())
        .hasValueSatisfying(reason -> assertThat(reason).contains("increase its version()"));
  }
}
