package dev.synod.design.requirements;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.design.requirements.DataClass.PerDomain;
import dev.synod.testing.Large;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class SurviveTest {
  private static DataClass read(String top, String keys) throws Exception {
    String text =
        "system: s\n%s\ndataClasses: [{id: a, reads: 1, writes: 1, %s}]".formatted(top, keys);
    return RequirementsReader.withoutMeasurements("r.yaml", text.getBytes(StandardCharsets.UTF_8))
        .dataClasses()
        .getFirst();
  }

  private static final String TWO = "regions: [us-east-1, eu-west-1]";

  @Test
  void withoutTheKeyASecondRegionMustBeSurvived() throws Exception {
    assertThat(read(TWO, "never: [lost]").durability().rpoSeconds())
        .isEqualTo(new PerDomain(0.0, 0.0));
  }

  @Test
  void surviveZoneLeavesTheRegionOutOfLostAndDown() throws Exception {
    DataClass data = read(TWO, "never: [lost, down], survive: zone");

    assertThat(data.durability().rpoSeconds()).isEqualTo(new PerDomain(0.0, null));
    assertThat(data.durability().rtoSeconds()).isEqualTo(new PerDomain(60.0, null));
  }

  @Test
  @Large
  void aDataClassOverridesTheTopLevelKey() throws Exception {
    String top = TWO + "\nsurvive: zone";

    assertThat(read(top, "never: [lost]").durability().rpoSeconds().region()).isNull();
    assertThat(read(top, "never: [lost], survive: region").durability().rpoSeconds().region())
        .isZero();
  }

  @Test
  void surviveRegionIsRequiredEvenIfOnlyOneRegionIsListed() throws Exception {
    DataClass data = read("regions: [us-east-1]", "never: [lost], survive: region");

    assertThat(data.durability().rpoSeconds().region()).isZero();
  }

  @Test
  void surviveAloneRequiresRecoveryWithinADay() throws Exception {
    DataClass data = read(TWO, "survive: region");

    assertThat(data.durability().rtoSeconds()).isEqualTo(new PerDomain(null, 86_400.0));
    assertThat(data.cite("durability.rtoSeconds.region")).isEqualTo("`survive: region`");
  }
}
