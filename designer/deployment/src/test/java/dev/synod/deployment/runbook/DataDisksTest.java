package dev.synod.deployment.runbook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.deployment.Sample;
import dev.synod.design.architecture.ClassDesign.Scheme;
import dev.synod.design.architecture.Deployment.Machines;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.fixtures.Program;
import dev.synod.testing.Large;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The runbook mounts local disks and data volumes. The script runs on files, with mock tools. */
@Large
class DataDisksTest {

  private static final Machines NODE = Sample.machine("a", Role.VOTER);

  private static final String MOCKS =
      """
      mkdir bin
      for tool in apt-get mdadm mkfs.xfs chattr systemctl mount; do
        echo "echo $tool \\"\\$@\\" >> calls" > bin/$tool
      done
      echo 'echo 1234' > bin/blkid
      echo 'cat "$2"' > bin/wipefs
      chmod +x bin/*
      touch fstab calls one two
      echo ext4 > used
      """;

  @TempDir private Path folder;

  private static Sample.Files files(String engine, Machines node) {
    return new Sample(engine, engine, "5.0", Scheme.LEADERLESS, 1, List.of(), node).files();
  }

  @Test
  void localDisksAndVolumesAreMountedBeforeInstallationAndReplacement() {
    assertThat(files("cassandra", NODE.of("i4i.xlarge")).text("README.md"))
        .containsSubsequence(
            "### Installation",
            "local NVMe disks and mount them at `/var/lib/cassandra`",
            "install Cassandra",
            "### Replace",
            "mount-data.sh");
    Sample.Files etcd = files("etcd", NODE.of("m6i.large").withVolume(100));
    assertThat(etcd.text("README.md")).contains("data volume and mount it at `/var/lib/etcd`");
    assertThat(etcd.text("etcd/mount-data.sh")).contains("chown etcd:");
    assertThat(files("cassandra", NODE.of("m6i.large")).text("README.md"))
        .doesNotContain("mount-data.sh");
  }

  @Test
  @RequiresTool("sh")
  void severalDisksAreStripedAndMounted() throws IOException {
    mount("one two");

    assertThat(Files.readString(folder.resolve("calls")))
        .containsSubsequence(
            "--level=0 --raid-devices=2 one two",
            "mkfs.xfs -q /dev/md/data",
            "mount -o noatime /dev/md/data data");
    assertThat(folder.resolve("fstab")).hasContent("UUID=1234 data xfs noatime,nofail 0 0");
  }

  @Test
  @RequiresTool("sh")
  void aDiskInUseIsNotFormatted() {
    assertThatThrownBy(() -> mount("one used")).hasMessageContaining("used has a file system");
    assertThat(folder.resolve("calls")).isEmptyFile();
  }

  @Test
  @RequiresTool("sh")
  void existingDataIsNotHiddenByAMount() throws IOException {
    Files.createDirectories(folder.resolve("data/commitlog"));

    assertThatThrownBy(() -> mount("one")).hasMessageContaining("data is not empty");
    assertThat(folder.resolve("calls")).isEmptyFile();
  }

  private void mount(String devices) throws IOException {
    Files.writeString(
        folder.resolve("mount-data.sh"),
        files("cassandra", NODE.of("i4i.xlarge"))
            .text("cassandra/mount-data.sh")
            .replace("/var/lib/cassandra", "data")
            .replace("/etc/fstab", "fstab"));
    Program.run(
        folder, List.of("sh", "-ec", MOCKS + "PATH=$PWD/bin:$PATH sh mount-data.sh " + devices));
  }
}
