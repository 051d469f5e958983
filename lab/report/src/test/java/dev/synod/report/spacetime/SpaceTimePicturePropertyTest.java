package dev.synod.report.spacetime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.evidence.SpaceTime;
import dev.synod.report.Coordinates;
import dev.synod.report.SampleRun;
import dev.synod.report.html.HtmlWriter;
import dev.synod.report.picture.Box;
import dev.synod.report.picture.Layer;
import dev.synod.testing.Cases;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Whatever happens in a run, its drawing can be read. */
@Scaled
class SpaceTimePicturePropertyTest {

  private static final int RUNS = Cases.of(8, 25);

  @Test
  @Large
  void aPictureOfLimitedSizeHoldsAllAndItsLabelsDoNotOverlap() {
    for (long seed = 0; seed < RUNS; seed++) {
      SpaceTimePicture picture = SpaceTimePicture.of("p", SampleRun.random(new Random(seed)));

      assertThat(picture.size().height()).as("seed %d", seed).isBetween(200.0, 3400.0);
      assertThat(picture.size().width()).as("seed %d", seed).isBetween(200.0, 2600.0);
      Coordinates.assertInside(HtmlWriter.piece(picture.drawing()), "seed " + seed);
      assertApart(picture, seed);
    }
  }

  private static void assertApart(SpaceTimePicture picture, long seed) {
    List<Box> boxes = picture.labels().stream().map(Layer.Label::box).toList();
    for (int i = 0; i < boxes.size(); i++) {
      Box box = boxes.get(i);
      assertThat(picture.size().holds(box)).as("seed %d, label %d", seed, i).isTrue();
      assertThat(boxes.subList(i + 1, boxes.size()).stream().filter(box::overlaps))
          .as("seed %d, label %d", seed, i)
          .isEmpty();
    }
  }

  @Test
  void allMessagesAreCounted() {
    for (long seed = 0; seed < RUNS; seed++) {
      SpaceTime run = SampleRun.random(new Random(seed));
      Excerpt excerpt = Excerpt.of(run);
      int drawn = excerpt.messages().stream().mapToInt(Message::times).sum();
      int leftOut = excerpt.leftOut().values().stream().mapToInt(Integer::intValue).sum();

      assertThat(drawn + leftOut).as("seed %d", seed).isEqualTo(run.arrows().size());
      assertThat(excerpt.messages()).as("seed %d", seed).hasSizeLessThanOrEqualTo(140);
    }
  }

  @Test
  void timeGoesDown() {
    for (long seed = 0; seed < RUNS; seed++) {
      SpaceTime run = SampleRun.random(new Random(seed));
      List<Long> instants = Excerpt.of(run).instants().stream().sorted().toList();
      TimeAxis axis = TimeAxis.of(run.fromNanos(), run.toNanos(), instants, 10);
      double last = Double.NEGATIVE_INFINITY;
      for (long instant : instants) {
        assertThat(axis.at(instant)).as("seed %d", seed).isGreaterThanOrEqualTo(last);
        last = axis.at(instant);
      }
    }
  }
}
