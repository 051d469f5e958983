package dev.synod.bench.advisor;

import static dev.synod.engines.store.NodeGroup.EACH;

import dev.synod.design.document.DocumentException;
import dev.synod.design.requirements.Requirements;
import dev.synod.design.requirements.RequirementsReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** A random system of 50 services with 10 endpoints each, 10 data classes and 10 providers. */
final class ManyServices {

  private static final int SERVICES = 50;
  private static final int EACH = 10;

  private ManyServices() {}

  static Requirements requirements() {
    SplittableRandom random = new SplittableRandom(1);
    StringBuilder text = new StringBuilder("system: many\nregions: [eu-central-1]\ndataClasses:\n");
    for (int data = 0; data < EACH; data++) {
      text.append("  - {id: d" + data + ", reads: 10, writes: 10}\n");
    }
    text.append("services:\n");
    for (int provider = 0; provider < EACH; provider++) {
      text.append("  - {id: p" + provider + ", external: true,")
          .append(" endpoints: [{id: get, latencyMs: {p50: 100, p99: 400}}]}\n");
    }
    for (int service = 0; service < SERVICES; service++) {
      text.append("  - id: s" + service + "\n    endpoints:\n");
      for (int endpoint = 0; endpoint < EACH; endpoint++) {
        List<String> calls = new ArrayList<>();
        for (int count = random.nextInt(4); count > 0; count--) {
          calls.add(
              "{to: " + target(service, random) + ", optional: " + (random.nextInt(5) == 0) + "}");
        }
        text.append("      - {id: e" + endpoint + ", rate: 10, calls: " + calls + "}\n");
      }
    }
    try {
      return RequirementsReader.read(
          "many.yaml", text.toString().getBytes(StandardCharsets.UTF_8), name -> new byte[0]);
    } catch (DocumentException invalid) {
      throw new IllegalStateException(invalid);
    }
  }

  /** Services call only later ones, so the calls form no cycle. */
  private static String target(int caller, SplittableRandom random) {
    int kind = random.nextInt(10);
    if (kind < 5 && caller + 1 < SERVICES) {
      return "s" + random.nextInt(caller + 1, SERVICES) + ".e" + random.nextInt(EACH);
    }
    return kind < 7 ? "p" + random.nextInt(EACH) + ".get" : "d" + caller % EACH + ".read";
  }
}
