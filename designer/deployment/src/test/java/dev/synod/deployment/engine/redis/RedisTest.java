package dev.synod.deployment.engine.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.BuildFiles;
import dev.synod.deployment.Clients;
import dev.synod.deployment.LocalRedis;
import dev.synod.deployment.QueueAndRanking;
import dev.synod.deployment.Sample;
import dev.synod.deployment.template.BuildFile;
import dev.synod.deployment.topology.Machine;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.design.document.DocumentException;
import dev.synod.design.requirements.DataClass;
import dev.synod.design.requirements.RequirementsReader;
import dev.synod.fixtures.Program;
import dev.synod.testing.Essential;
import dev.synod.testing.Integration;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scripts of a design on a server, and the places of a cluster's machines. */
@Essential
class RedisTest {

  private static final List<String> MEMBER_KEYS = List.of("ada", "bob", "eve");
  private static final String MEMBERS =
      """
      apiVersion: synod/v1
      system: {name: shop, seed: 1}
      regions:
        - {id: eu-west-1, zones: [a]}
      network:
        rtt: {inline: []}
      dataClasses:
        - id: members
          ops:
            - {id: join, kind: insert, rate: {eu-west-1: 1}}
            - {id: save, kind: write, rate: {eu-west-1: 1}}
            - {id: move, kind: rmw, rate: {eu-west-1: 1}}
            - {id: leave, kind: delete, rate: {eu-west-1: 1}}
          invariants:
            - {id: one-each, expr: unique(members.mail), type: unique, ops: [join, save, move]}
      assumptionsAllowed: true
      """;

  @TempDir private Path folder;

  private final LocalRedis redis = new LocalRedis();

  private static Sample sample() {
    return Sample.oneServer("redis", "Redis", "8.0");
  }

  @Test
  @Integration
  void scriptsKeepInvariants() throws IOException {
    Sample.Files files = sample().files();
    try (Program server = start(files)) {
      server.await("it answers", () -> ask("PING").equals("PONG"));

      assertThat(run(files, "stock-up", "hat", "1", "{}")).isEqualTo("1");
      assertThat(run(files, "stock-up", "hat", "1", "{}")).as("there already").isEqualTo("0");
      assertThat(run(files, "stock-up", "cap", "-1", "{}")).as("too few").isEqualTo("-1");
      assertThat(run(files, "reserve", "hat", "1")).isEqualTo("1");
      assertThat(run(files, "reserve", "hat", "1")).as("nothing is left").isEqualTo("-1");
      assertThat(run(files, "release", "hat", "101")).as("more than fits").isEqualTo("-1");
      assertThat(run(files, "place", "7", "hat", "{}")).isEqualTo("1");
      assertThat(run(files, "advance", "7", "placed", "shipped")).as("unpaid").isEqualTo("-2");
      assertThat(run(files, "advance", "7", "placed", "paid")).isEqualTo("1");
      assertThat(run(files, "advance", "7", "placed", "paid")).as("already").isEqualTo("-1");
      assertThat(run(files, "forget", "7")).isEqualTo("1");
      assertThat(run(files, "correct", "8", "{}", "[]")).as("no such key").isEqualTo("0");
      assertThat(run(files, "issue", "i", "{}")).isEqualTo("1");
      assertThat(run(files, "issue", "i", "{}")).as("repeated").isEqualTo("0");
      assertThat(run(files, "issue", "j", "{}")).as("the next number").isEqualTo("2");
      assertThat(run(files, "sign-up", "ada", "a@b", "0", "{}")).isEqualTo("1");
      assertThat(run(files, "book", "ada", "5")).isEqualTo("1");
    }
  }

  @Test
  @Integration
  void eachJobIsTakenOnceByWhoeverComesFirst() throws Exception {
    Sample.Files files = sample().files(QueueAndRanking.DATA);
    try (Program server = start(files)) {
      server.await("it answers", () -> ask("PING").equals("PONG"));
      for (int i = 0; i < 200; i++) {
        assertThat(run(files, "enqueue", "j" + i, "{}")).isEqualTo("1");
      }

      List<String> taken =
          QueueAndRanking.takeAll(() -> () -> run(files, "next", "").replaceAll(" value.*", ""));

      QueueAndRanking.assertTakenOnce(taken, 200);
      assertThat(taken).contains("key /shop/jobs/j7");
      assertThat(run(files, "(finish)", "j7")).isEqualTo("1");
      assertThat(ask("ZCARD", "/shop/jobs:by:due")).isEqualTo("199");
    }
  }

  @Test
  @Integration
  void theBestComeFirst() throws IOException {
    Sample.Files files = sample().files(QueueAndRanking.DATA);
    try (Program server = start(files)) {
      server.await("it answers", () -> ask("PING").equals("PONG"));
      assertThat(run(files, "join", "ada", "3", "{}")).isEqualTo("1");
      assertThat(run(files, "join", "bob", "5", "{}")).isEqualTo("1");
      assertThat(run(files, "join", "eve", "3", "{}")).isEqualTo("1");
      assertThat(run(files, "win", "eve", "7")).isEqualTo("1");

      assertThat(run(files, "best", ""))
          .isEqualTo(
              "key /shop/scores/eve score 10 value {} key /shop/scores/bob score 5 value {}");
    }
  }

  @Test
  @Integration
  void aRankingStaysInOneHashSlotOfACluster() throws IOException {
    Sample.Files cache =
        Sample.oneServer("elasticache", "Amazon ElastiCache", "8.0").files(QueueAndRanking.DATA);
    Sample.Files files =
        new Sample.Files(
            List.of(new BuildFile("redis/operations.md", cache.text("elasticache/operations.md"))));
    Files.writeString(
        folder.resolve("nodes.conf"),
        "a".repeat(40) + " :0@0 myself,master - 0 0 0 connected 0-16383\n");
    try (Program server = start(sample().files(), "--cluster-enabled", "yes")) {
      server.await("it serves", () -> run(files, "join", "ada", "3", "{}").equals("1"));
      assertThat(run(files, "join", "bob", "5", "{}")).isEqualTo("1");

      assertThat(run(files, "best", "")).startsWith("key /shop/{scores}/bob score 5");
    }
  }

  @Test
  @Integration
  void eachWriteBeginsTheTimeAnewAfterWhichAValueExpires() throws IOException {
    Sample.Files files = sample().files(QueueAndRanking.EXPIRING);
    try (Program server = start(files)) {
      server.await("it answers", () -> ask("PING").equals("PONG"));
      assertThat(run(files, "save", "ada", "{}")).isEqualTo("1");
      assertThat(ask("EXPIRE", "/shop/sessions/ada", "60")).isEqualTo("1");
      assertThat(run(files, "save", "ada", "{}")).isEqualTo("1");

      assertThat(Integer.parseInt(ask("TTL", "/shop/sessions/ada"))).isBetween(3_000, 3_600);
    }
  }

  @Test
  @Integration
  void whatAScriptHasWrittenIsThereAfterACrash() throws IOException {
    Sample.Files files = sample().files();
    try (Program server = start(files)) {
      server.await("it answers", () -> ask("PING").equals("PONG"));
      assertThat(run(files, "sign-up", "ada", "a@b", "0", "{}")).isEqualTo("1");
    }
    try (Program server = start(files)) {
      server.await("it answers", () -> ask("PING").equals("PONG"));
      assertThat(run(files, "sign-up", "ada", "a@b", "0", "{}")).as("there already").isEqualTo("0");
    }
  }

  @Test
  void mostPrimariesAndACopyOfEachPartitionOutliveAZone() {
    for (int copies = 2; copies <= 3; copies++) {
      int wanted = copies;
      for (int count = 5; count <= 30; count++) {
        List<Machine> machines = new ArrayList<>();
        for (int i = 0; i < copies * count; i++) {
          machines.add(new Machine("redis-" + i, "r", "zone" + i % 3, Role.VOTER));
        }
        List<List<Machine>> partitions = RedisPartitions.partitions(machines, copies);

        assertThat(partitions)
            .hasSize(count)
            .allSatisfy(partition ->
                assertThat(partition)
                    .extracting(Machine::zone)
                    .hasSize(wanted)
                    .doesNotHaveDuplicates());
        assertThat(
                partitions.stream()
                    .collect(
                        Collectors.groupingBy(
                            each -> each.getFirst().zone(), Collectors.counting()))
                    .values())
            .allMatch(primaries -> 2 * primaries < partitions.size());
      }
    }
  }

  @Test
  @Integration
  void anAddressHasOneOwnerWhateverClientsDoAtOnce() throws IOException, DocumentException {
    List<DataClass> data =
        RequirementsReader.read(
                "members.yaml", MEMBERS.getBytes(StandardCharsets.UTF_8), name -> new byte[0])
            .dataClasses();
    Sample.Files files =
        new Sample.Files(BuildFiles.of(sample().design(data), Sample.requirements(data)));
    try (Program server = start(files)) {
      server.await("it answers", () -> ask("PING").equals("PONG"));
      Clients.run(4, client -> changeMembers(files, new Random(client)));

      Map<String, String> owners = new TreeMap<>();
      for (String member : MEMBER_KEYS) {
        String mail = ask("HGET", "/shop/members/" + member, "mail");
        if (!mail.isEmpty()) {
          assertThat(owners.put("[\"%s\"]".formatted(mail), "/shop/members/" + member)).isNull();
        }
      }
      String[] index = ask("HGETALL", "/shop/members:one-each").split(" ", -1);
      Map<String, String> known = new TreeMap<>();
      for (int i = 0; i + 1 < index.length; i += 2) {
        known.put(index[i], index[i + 1]);
      }
      assertThat(known).isEqualTo(owners).isNotEmpty();
    }
  }

  private void changeMembers(Sample.Files files, Random random) {
    for (int call = 0; call < 500; call++) {
      String member = MEMBER_KEYS.get(random.nextInt(MEMBER_KEYS.size()));
      String mail = "m" + random.nextInt(4);
      String next = "m" + random.nextInt(4);
      try {
        String answer =
            switch (random.nextInt(4)) {
              case 0 -> run(files, "join", member, mail, "{}");
              case 1 -> run(files, "save", member, mail, "{}");
              case 2 -> run(files, "move", member, mail, next);
              default -> run(files, "leave", member);
            };
        assertThat(answer).matches("1|0|-1|-2");
      } catch (IOException broken) {
        throw new UncheckedIOException(broken);
      }
    }
  }

  /** Runs the script of an operation on the value with a key. */
  private String run(Sample.Files files, String operation, String key, String... arguments)
      throws IOException {
    String script = files.statement("redis", operation);
    List<String> keys =
        script
            .lines()
            .filter(line -> line.startsWith("-- KEYS["))
            .map(line -> line.replaceFirst(".* = ", "").replaceFirst("/:\\w+$", "/" + key))
            .toList();
    List<String> words = new ArrayList<>(List.of("EVAL", script, Integer.toString(keys.size())));
    words.addAll(keys);
    words.addAll(List.of(arguments));
    return ask(words.toArray(String[]::new));
  }

  private String ask(String... words) throws IOException {
    return redis.ask(words);
  }

  private Program start(Sample.Files files, String... options) throws IOException {
    return redis.start(folder, files.text("redis/redis.conf"), options);
  }

  @Test
  @Integration
  void anOverwriteNeedsTheColumnsAsTheyWereRead() throws IOException {
    Sample.Files files =
        sample().files(MEMBERS.replace("    invariants:", "    never: [lost]\n    invariants:"));
    try (Program server = start(files)) {
      server.await("it answers", () -> ask("PING").equals("PONG"));
      run(files, "join", "ada", "a@b", "old");

      assertThat(run(files, "save", "ada", "a@b", "a@b", "old", "first")).isEqualTo("1");
      assertThat(run(files, "save", "ada", "a@b", "a@b", "old", "second")).isEqualTo("-2");
      assertThat(run(files, "save", "bob", "", "b@b", "", "new")).as("no such key").isEqualTo("0");
    }
  }
}
