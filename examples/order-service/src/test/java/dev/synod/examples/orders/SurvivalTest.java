package dev.synod.examples.orders;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testing.Large;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The two instances need over two minutes to start if several modules share two cores. */
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Large
class SurvivalTest {

  @TempDir private Path folder;

  @Test
  void anInstanceIsKilledInTheMiddleOfOrdersAndTheBooksBalance() throws Exception {
    List<String> told = new CopyOnWriteArrayList<>();
    boolean balance = Survival.run(folder, told::add);
    assertThat(balance).as("%s", told).isTrue();
    assertThat(told).anyMatch(line -> line.contains("12 hats reserved and 4 charged"));
  }
}
