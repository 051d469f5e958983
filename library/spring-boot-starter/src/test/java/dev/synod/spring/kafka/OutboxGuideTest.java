package dev.synod.spring.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testing.Essential;
import dev.synod.testing.GuideCode;
import dev.synod.testing.Large;
import java.util.List;
import org.junit.jupiter.api.Test;

@Large
@Essential
class OutboxGuideTest {

  /** The examples only declare classes. KafkaListenerTest runs the first one on a broker. */
  @Test
  void theExamplesCompile() throws Exception {
    List<GuideCode> blocks = GuideCode.of("docs/libraries/outbox.md");

    assertThat(blocks).hasSize(2);
    for (GuideCode block : blocks) {
      assertThat(block.run()).isEmpty();
    }
  }
}
