package dev.synod.rehearsal.instructions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.synod.rehearsal.instructions.Instructions.Block;
import java.util.List;
import org.junit.jupiter.api.Test;

class InstructionsTest {

  private static final Instructions README =
      Instructions.read(
          """
          # shop: how to set it up

          1. Copy the files:

             ```sh on=here
             sh copy.sh
             ```

          ## db: PostgreSQL 17, one server

          ### Set up

          1. On `db-1`, `db-2`: install it:

             ```sh on=db-1,db-2
             apt-get install -y --no-install-recommends postgresql patroni
             if true; then
               apt-get install -y less
             fi
             ```
          2. Look at this, which nobody types:

             ```sh
             rm -rf /
             ```

          ### Replace a machine

          1. On the lost machine:

             ```sh on=lost
             echo $lost
             ```
          """);

  @Test
  void onlyBlocksThatNameTheirMachinesAreTyped() {
    assertThat(README.blocks())
        .extracting(Block::engine, Block::section, Block::on)
        .containsExactly(
            tuple("", "", List.of("here")),
            tuple("db", "Set up", List.of("db-1", "db-2")),
            tuple("db", "Replace a machine", List.of("lost")));
  }

  @Test
  void commandsKeepTheirOwnIndentation() {
    assertThat(README.of("db", "Set up").getFirst().commands())
        .contains("\nif true; then\n  apt-get install -y less\nfi\n");
  }

  @Test
  void packagesAreThoseThatAMachineIsToldToInstall() {
    assertThat(README.packages("db-2")).containsExactly("less", "patroni", "postgresql");
    assertThat(README.packages("db-3")).isEmpty();
  }
}
