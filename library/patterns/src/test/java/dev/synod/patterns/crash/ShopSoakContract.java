package dev.synod.patterns.crash;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A shop for an hour, or for as many seconds as the system property {@code synod.soak.seconds}
 * says, with as many incidents as fit.
 */
public interface ShopSoakContract {

  Duration HOUR = Duration.ofHours(1);

  /** The databases of the shop. */
  ShopOperations site() throws Exception;

  @Test
  @Tag("soak")
  default void eachOrderIsCompletedOrUndoneWithoutAHand(@TempDir Path notes) throws Exception {
    Duration length = Duration.ofSeconds(Long.getLong("synod.soak.seconds", HOUR.toSeconds()));
    double part = (double) length.toSeconds() / HOUR.toSeconds();
    ShopCampaign.Plan plan =
        new ShopCampaign.Plan(
            (int) Math.ceil(100 * part), (int) Math.ceil(10 * part), (int) Math.ceil(5 * part), 3);
    String result =
        new ShopCampaign(site(), notes, Long.getLong("synod.crash.seed", 1)).run(length, plan);
    System.out.println(getClass().getSimpleName() + ": " + result);
  }
}
