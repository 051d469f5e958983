package dev.synod.protocols.partitioned;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.protocol.SessionToken;
import dev.synod.protocols.partitioned.SessionVersions.Version;
import org.junit.jupiter.api.Test;

class SessionVersionsTest {

  private static final SessionToken OLD = new SessionVersions(1, new Version(3, 90));
  private static final SessionToken NEW = new SessionVersions(1, new Version(4, 10));
  private static final SessionToken OTHER = new SessionVersions(2, new Version(0, 5));

  @Test
  void aLaterMoveCountsMoreThanAnyPositionOfTheGroupBefore() {
    assertThat(SessionVersions.of(OLD.and(NEW), 1)).isEqualTo(new Version(4, 10));
    assertThat(OLD.and(NEW)).isEqualTo(NEW.and(OLD)).isEqualTo(NEW);
  }

  @Test
  void slotsAreRememberedApart() {
    SessionToken both = OLD.and(OTHER);
    assertThat(SessionVersions.of(both, 1)).isEqualTo(new Version(3, 90));
    assertThat(SessionVersions.of(both, 2)).isEqualTo(new Version(0, 5));
    assertThat(SessionVersions.of(both, 3)).isEqualTo(Version.NONE);
    assertThat(both.fingerprint()).isEqualTo(OTHER.and(OLD).fingerprint());
  }

  @Test
  void nothingAddsNothing() {
    assertThat(OLD.and(SessionToken.NOTHING)).isEqualTo(OLD);
    assertThat(SessionToken.NOTHING.and(OLD)).isEqualTo(OLD);
    assertThat(SessionVersions.of(SessionToken.NOTHING, 1)).isEqualTo(Version.NONE);
  }
}
