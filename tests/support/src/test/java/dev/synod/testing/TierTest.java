package dev.synod.testing;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.junit.jupiter.api.Test;

class TierTest {

  @Test
  void theFirstTierMayNotStartAProgram() {
    assumeTrue(Boolean.getBoolean(Tier.FIRST), "tests that are selected by name have no tier");

    assertThatThrownBy(() -> Tier.requireIntegration("etcd"))
        .hasMessage("this test starts etcd, so it must be annotated with @Integration");
  }

  @Test
  @Integration
  void anIntegrationTestMayStartAProgram() {
    assertThatNoException().isThrownBy(() -> Tier.requireIntegration("etcd"));
  }
}
