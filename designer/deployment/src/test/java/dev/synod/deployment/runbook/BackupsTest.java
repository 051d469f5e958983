package dev.synod.deployment.runbook;

import static dev.synod.deployment.Sample.machine;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.Sample;
import dev.synod.deployment.engine.redis.RedisFamily;
import dev.synod.deployment.template.BuildFile;
import dev.synod.deployment.topology.Cluster;
import dev.synod.design.architecture.ClassDesign.Scheme;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups on the reader's computer, with a script in place of ssh that answers as machines do. */
@RequiresTool("bash")
@Essential
class BackupsTest {

  /**
   * In place of a PostgreSQL: a switch ends a segment of the log, unless nobody has written. Each
   * server has a folder with its log.
   */
  private static final String POSTGRESQL =
      """
      name() { printf '%08X%016X\\n' $(cat timeline) $(cat segment); }
      end() { for log in archive/*; do touch $log/$(name); done; }
      case $2 in
        *is-active*) [ ! -e "off/$1" ] ;;
        *pg_current_wal_lsn*) name ;;
        *pg_switch_wal*) [ -e quiet ] || echo $(($(cat segment) + 1)) > segment; end; name ;;
        *pg_basebackup*) end; echo data ;;
        *) sh -c "$(echo "$2" | sed "s,/var/lib/postgresql/archive,$PWD/archive/$1,")" ;;
      esac
      """;

  /** In place of a MariaDB, each of whose copies ends a file of the log. */
  private static final String MARIADB =
      """
      case $2 in
        *"data.sh logs") sed "s,/var/lib/mysql,$PWD," mariadb/data.sh | sh -s logs ;;
        *"data.sh send") echo data ;;
        *"data.sh send_logs"*) tar -cf - ${2#*send_logs} ;;
        *date*) cat time ;;
        *systemctl*) ;;
        *) cat > /dev/null ;;
      esac
      """;

  private static final Sample TWO_SERVERS =
      new Sample(
          "postgresql",
          "PostgreSQL",
          "17",
          Scheme.SINGLE_LEADER,
          1,
          List.of(),
          machine("a", Role.PRIMARY),
          machine("b", Role.STANDBY));

  @TempDir private Path folder;

  @BeforeEach
  void makeFolders() throws IOException {
    Files.createDirectories(folder.resolve("bin"));
  }

  private static Sample sample(String id, String engine) {
    return Sample.oneServer(id, engine, "17");
  }

  private void write(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private void connect(String answers) throws IOException {
    write("bin/ssh", "#!/bin/sh\nset -e\n" + answers);
    assertThat(folder.resolve("bin/ssh").toFile().setExecutable(true)).isTrue();
  }

  private record Result(int status, String output) {}

  private Result type(String commands) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-ec", commands)
            .directory(folder.toFile())
            .redirectErrorStream(true);
    builder.environment().merge("PATH", folder.resolve("bin") + ":", (old, bin) -> bin + old);
    Process process = builder.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes());
    return new Result(process.waitFor(), output);
  }

  private void succeed(String commands) throws IOException, InterruptedException {
    Result result = type(commands);
    assertThat(result.status()).as(result.output()).isZero();
  }

  /** The names of the whole backups, the oldest first. */
  private List<Path> backups(String cluster) throws IOException {
    try (Stream<Path> all = Files.list(folder.resolve("backup").resolve(cluster))) {
      return all.filter(each -> !each.toString().endsWith(".part")).sorted().toList();
    }
  }

  @Test
  void aBackupThatEndsEarlyDoesNotTakeThePlaceOfTheLast() throws Exception {
    Cluster cluster = Cluster.of(sample("etcd", "etcd").design(), Sample.REQUIREMENTS).getFirst();
    BackupFile file = new BackupFile(cluster, "db");
    String make = file.make(cluster.copies(), "snapshot").commands();
    connect("echo whole");
    succeed(make);
    connect("echo half; exit 1");
    assertThat(type(make).status()).isNotZero();
    write("backup/etcd-of-others/2999.db", "another cluster's");

    connect("cat");

    assertThat(type(file.copyTo(cluster.copies()).commands())).isEqualTo(new Result(0, "whole\n"));
  }

  /** It comes from the first replica that runs, and from the primary if there is none. */
  @Test
  void redisIsBackedUpWithoutTheServersThatAreOff() throws Exception {
    Sample sentinels =
        new Sample(
            "redis",
            "Redis",
            "8",
            Scheme.SINGLE_LEADER,
            1,
            List.of(),
            machine("a", Role.PRIMARY),
            machine("b", Role.STANDBY),
            machine("c", Role.STANDBY));
    Cluster cluster = Cluster.of(sentinels.design(), Sample.REQUIREMENTS).getFirst();
    String make =
        new RedisFamily().runbook(cluster, sentinels.design()).backUp().getFirst().commands();
    connect("[ ! -e off/$1 ]\necho data of $1");
    for (String server : List.of("redis-2", "redis-3", "redis-1")) {
      succeed(make);
      assertThat(type("cat \"$(ls backup/redis/*.rdb | tail -n 1)\"").output())
          .isEqualTo("data of root@%s\n".formatted(server));
      write("off/root@" + server, "");
    }

    assertThat(type(make).status()).isNotZero();
  }

  @Test
  void postgresqlsBackupsHaveEveryMomentBetweenThem() throws Exception {
    backUpPostgresql(sample("postgresql", "PostgreSQL"));
    Path first = backups("postgresql").getFirst();
    succeed("sh postgresql/back-up.sh log");
    write("quiet", "");
    succeed("sh postgresql/back-up.sh log");
    assertThat(log(first)).containsExactly(segment(1, 101), segment(1, 102));

    Files.delete(folder.resolve("quiet"));
    Files.move(first, first.resolveSibling("2000-01-01T00-00-00Z"));
    succeed("sh postgresql/back-up.sh");

    assertThat(log(backups("postgresql").getFirst()))
        .containsExactly(segment(1, 101), segment(1, 102), segment(1, 103));
    assertThat(log(backups("postgresql").getLast()))
        .containsExactly(segment(1, 103), segment(1, 104));
  }

  @Test
  void postgresqlsBackupsGoOnWithoutTheServersThatAreOff() throws Exception {
    backUpPostgresql(TWO_SERVERS);

    write("off/root@postgresql-1", "");
    succeed("sh postgresql/back-up.sh log");
    write("off/root@postgresql-2", "");

    assertThat(type("sh postgresql/back-up.sh log"))
        .isEqualTo(new Result(1, "no server can reach a primary\n"));
    assertThat(log(backups("postgresql").getFirst()))
        .containsExactly(segment(1, 101), segment(1, 102));
  }

  /** Lets the second server take over within segment 102; the first had got further. */
  private void promote() throws IOException {
    write("archive/root@postgresql-1/" + segment(1, 102), "");
    write("archive/root@postgresql-1/" + segment(1, 103), "");
    write("timeline", "2\n");
    write("archive/root@postgresql-2/00000002.history", "1\t0/66000110\tno recovery target\n");
    write("archive/root@postgresql-2/" + segment(2, 102), "");
    write("segment", "103\n");
    write("archive/root@postgresql-2/" + segment(2, 103), "");
  }

  /** As pg_rewind leaves it, the first server's log lacks what came before its return. */
  @Test
  void postgresqlsLogIsCopiedFromAServerThatHasAllOfIt() throws Exception {
    backUpPostgresql(TWO_SERVERS);
    promote();

    succeed("sh postgresql/back-up.sh log");

    assertThat(log(backups("postgresql").getFirst()))
        .containsExactly(
            segment(1, 101), "00000002.history", segment(2, 102), segment(2, 103), segment(2, 104));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"00000002.history", "000000020000000000000066", "000000020000000000000067"})
  void postgresqlsLogIsNotCopiedWithAGap(String lost) throws Exception {
    backUpPostgresql(TWO_SERVERS);
    promote();
    Files.delete(folder.resolve("archive/root@postgresql-2").resolve(lost));

    assertThat(type("sh postgresql/back-up.sh log"))
        .isEqualTo(
            new Result(
                1,
                "no server has the complete WAL after %s: take a full backup\n"
                    .formatted(segment(1, 101))));
  }

  /** A commit that no standby had is in the copied log, and not in the data any more. */
  @Test
  void postgresqlsLogDoesNotGoOnFromALostChange() throws Exception {
    backUpPostgresql(TWO_SERVERS);
    succeed("sh postgresql/back-up.sh log");
    promote();

    assertThat(type("sh postgresql/back-up.sh log").output()).contains("take a full backup");
    Path first = backups("postgresql").getFirst();
    Files.move(first, first.resolveSibling("2000-01-01T00-00-00Z"));
    succeed("sh postgresql/back-up.sh");
    assertThat(log(backups("postgresql").getLast()))
        .containsExactly(segment(2, 105), segment(2, 106));
  }

  private void backUpPostgresql(Sample sample) throws IOException, InterruptedException {
    for (BuildFile file : sample.files().all()) {
      write(file.path(), file.text());
    }
    write("timeline", "1\n");
    write("segment", "100\n");
    write("archive/root@postgresql-1/" + segment(1, 99), "");
    write("archive/root@postgresql-2/" + segment(1, 99), "");
    connect(POSTGRESQL);
    succeed("sh postgresql/back-up.sh");
  }

  private static String segment(int timeline, int number) {
    return "%08X%016X".formatted(timeline, number);
  }

  /** The files of the log in a backup. */
  private List<String> log(Path backup) throws IOException, InterruptedException {
    Result result = type("for part in %s/log-*.tar.gz; do tar -tzf $part; done".formatted(backup));
    return result.output().lines().toList();
  }

  /** Makes the first backup of a MariaDB. */
  private void backUpMariadb() throws IOException, InterruptedException {
    for (BuildFile file : sample("mariadb", "MariaDB").files().all()) {
      write(file.path(), file.text());
    }
    write("bin/mariadb", "#!/bin/sh\ncp begun binlog.$(ls binlog.* | wc -l)\nls binlog.*\n");
    assertThat(folder.resolve("bin/mariadb").toFile().setExecutable(true)).isTrue();
    write("begun", "log 1800");
    write("binlog.0", "log 1800");
    write("time", "2027-01-31-180000\n");
    connect(MARIADB);
    succeed("sh mariadb/back-up.sh");
  }

  @Test
  void mariadbIsNotRestoredToAMomentThatNoBackupHas() throws Exception {
    backUpMariadb();
    write("time", "2027-01-31-190000\n");
    succeed("sh mariadb/back-up.sh");
    write("time", "2027-01-31-200000\n");
    succeed("sh mariadb/back-up.sh log");

    assertThat(type("sh mariadb/restore.sh '2027-01-31 17:59:59'").output())
        .contains("no backup precedes the target time");
    succeed("sh mariadb/restore.sh '2027-01-31 18:30:00'");
    succeed("sh mariadb/restore.sh '2027-01-31 19:30:00'");
    assertThat(type("sh mariadb/restore.sh '2027-01-31 20:00:01'"))
        .isEqualTo(
            new Result(
                1,
                "cannot reach the target time: the log in"
                    + " backup/mariadb/2027-01-31-190000.mariadb-1 ends at 2027-01-31-200000\n"));
    succeed("sh mariadb/restore.sh");
  }

  /** It has the same names again. */
  @Test
  void mariadbsLogIsNotCopiedFromAServerThatGotOtherData() throws Exception {
    backUpMariadb();
    write("begun", "log 1900");
    succeed("for file in binlog.*; do cp begun $file; done");

    assertThat(type("sh mariadb/back-up.sh log"))
        .isEqualTo(new Result(1, "the binary log of mariadb-1 was reset: take a full backup\n"));
  }

  @Test
  void mariadbsLogIsCopiedAgainAfterAFailure() throws Exception {
    backUpMariadb();
    connect("case $2 in *send_logs*) exit 255 ;; esac\n" + MARIADB);
    assertThat(type("sh mariadb/back-up.sh log").status()).isEqualTo(255);
    connect(MARIADB);
    succeed("sh mariadb/back-up.sh log");

    Path backup = backups("mariadb").getFirst();
    assertThat(backup.resolve("binlog.2")).exists();
    assertThat(backup.resolve("binlog.3")).exists();
  }
}
