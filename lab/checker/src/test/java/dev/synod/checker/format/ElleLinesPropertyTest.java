package dev.synod.checker.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.checker.isolation.TransactionHistory;
import dev.synod.core.history.Call;
import dev.synod.testing.Cases;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@Scaled
@Large
class ElleLinesPropertyTest {

  private static final int CASES = Cases.of(600, 2_000);
  private static final String NOISE = "[]{}:, \n\r01-;#\"nrw";

  @Test
  void usualFilesAreReadAsByTheGeneralReader() throws IOException {
    for (long seed = 0; seed < Cases.of(100, 300); seed++) {
      String file = file(new SplittableRandom(seed), seed == 0 ? 20_000 : 30);

      assertThat(isReadAlike(file)).as("seed %d", seed).isTrue();
    }
  }

  @Test
  void damagedFilesAreReadAlikeOrLeftToTheGeneralReader() throws IOException {
    int read = 0;
    for (long seed = 0; seed < CASES; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      StringBuilder file = new StringBuilder(file(random, 8));
      int at = random.nextInt(file.length());
      char noise = NOISE.charAt(random.nextInt(NOISE.length()));
      switch (random.nextInt(4)) {
        case 0 -> file.deleteCharAt(at);
        case 1 -> file.insert(at, noise);
        case 2 -> file.setCharAt(at, noise);
        default -> file.delete(file.lastIndexOf("\n", at) + 1, file.indexOf("\n", at) + 1);
      }
      read += isReadAlike(file.toString()) ? 1 : 0;
    }
    assertThat(read).isBetween(CASES / 20, CASES / 2);
  }

  /** False if the fast reader gives up. */
  private static boolean isReadAlike(String file) throws IOException {
    byte[] bytes = file.getBytes(UTF_8);
    TransactionHistory fast =
        ElleLines.read(
            new ByteArrayInputStream(bytes),
            OutputStream.nullOutputStream(),
            TransactionHistory.builder());
    if (fast != null) {
      TransactionHistory general = TransactionFiles.read(file, new ByteArrayInputStream(bytes));
      assertThat(calls(fast)).as(file).isEqualTo(calls(general));
    }
    return fast != null;
  }

  private static List<Call> calls(TransactionHistory history) {
    return IntStream.range(0, history.size()).mapToObj(history::call).toList();
  }

  /** Keys 0 and 1 are registers, 2 and 3 lists. Some calls stay open. */
  private static String file(SplittableRandom random, int events) {
    StringBuilder file = new StringBuilder();
    String start = random.nextBoolean() ? "{" : "#jepsen.history.Op{";
    String end = random.nextInt(4) == 0 ? "}\r\n" : "}\n";
    int[] processes = {0, 1, 2};
    Map<Integer, List<String>> open = new HashMap<>();
    for (int event = 0; event < events; event++) {
      int client = random.nextInt(processes.length);
      List<String> asked = open.remove(client);
      String type =
          asked == null ? "invoke" : List.of("ok", "ok", "fail", "info").get(random.nextInt(4));
      if (asked == null) {
        asked = operations(random, event);
        open.put(client, asked);
      }
      List<String> value =
          type.equals("ok") ? asked.stream().map(each -> answered(each, random)).toList() : asked;
      file.append(start).append(":index ").append(event).append(", :type :").append(type);
      file.append(", :process ").append(processes[client]).append(", :f :txn, :value [");
      file.append(String.join(" ", value)).append(']');
      file.append(type.equals("fail") ? ", :error [:abort \"no\"]" : "").append(end);
      processes[client] += type.equals("info") ? processes.length : 0;
      if (random.nextInt(8) == 0) {
        file.append(start).append(":type :info, :f :kill, :process :nemesis, :value #{1}");
        file.append(end);
      }
    }
    return file.toString();
  }

  private static List<String> operations(SplittableRandom random, int event) {
    List<String> operations = new ArrayList<>();
    for (int left = random.nextInt(1, 4); left > 0; left--) {
      int key = random.nextInt(4);
      operations.add(
          random.nextBoolean()
              ? "[:r " + key + " nil]"
              : "[:" + (key < 2 ? "w " : "append ") + key + " " + (4 * event + left) + "]");
    }
    return operations;
  }

  private static String answered(String operation, SplittableRandom random) {
    List<String> found =
        operation.startsWith("[:r 0") || operation.startsWith("[:r 1")
            ? List.of("nil", "1", "22")
            : List.of("nil", "[]", "[1]", "[1 5, 22]");
    return operation.replace("nil", found.get(random.nextInt(found.size())));
  }
}
