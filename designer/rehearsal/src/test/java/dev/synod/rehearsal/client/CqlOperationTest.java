package dev.synod.rehearsal.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.rehearsal.instructions.Operations.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CqlOperationTest {

  private static final String SAVE =
      """
      -- consistency level QUORUM, serial SERIAL
      INSERT INTO "mails" ("mail", "id")
      VALUES (:next_mail, :id) IF NOT EXISTS;
      UPDATE "customers" SET "mail" = :next_mail
      WHERE "id" = :id IF "mail" = :mail;
      DELETE FROM "mails" WHERE "mail" = :mail IF "id" = :id;
      """;

  private final List<String> calls = new ArrayList<>();

  /** Saves a row, while statements that begin with a text are not applied. */
  private Answer save(String mail, String refused) {
    Statement page = new Statement("customers", "save", "write", "quorum", "cql", SAVE);
    return new CqlOperation(
            page,
            (cql, level, values) -> {
              calls.add(
                  cql.replaceAll("\\s.*", "") + " " + values.get("mail") + values.get("next_mail"));
              return cql.startsWith("SELECT")
                  ? new Answer.Rows(List.of(Map.of("id", "ada", "mail", "old")))
                  : new Answer.Done(!cql.startsWith(refused));
            })
        .run(Map.of("id", "ada", "mail", mail));
  }

  @Test
  void anAddressIsTakenBeforeTheRowHasItAndTheOldOneGivenBack() {
    assertThat(save("new", "none")).isEqualTo(new Answer.Done(true));
    assertThat(calls)
        .containsExactly("SELECT newnull", "INSERT oldnew", "UPDATE oldnew", "DELETE oldnew");
  }

  @Test
  void anAddressThatSomebodyElseHasIsNotWritten() {
    assertThat(save("new", "INSERT")).isEqualTo(new Answer.Done(false));
    assertThat(calls).containsExactly("SELECT newnull", "INSERT oldnew");
  }

  @Test
  void theNewAddressIsGivenBackIfTheRowHasChanged() {
    assertThat(save("new", "UPDATE")).isEqualTo(new Answer.Done(false));
    assertThat(calls).last().isEqualTo("DELETE oldnew");
  }

  @Test
  void anAddressThatStaysIsLeftAlone() {
    assertThat(save("old", "none")).isEqualTo(new Answer.Done(true));
    assertThat(calls).containsExactly("SELECT oldnull", "UPDATE oldold");
  }

  @Test
  void aRowThatIsDeletedWhileItIsSavedIsInsertedAgain() {
    String upsert =
        """
        -- consistency level QUORUM, serial SERIAL
        INSERT INTO "customers" ("id", "value") VALUES (:id, :value) IF NOT EXISTS;
        UPDATE "customers" SET "value" = :value WHERE "id" = :id IF EXISTS;
        """;
    Statement page = new Statement("customers", "save", "write", "quorum", "cql", upsert);

    Answer answer =
        new CqlOperation(
                page,
                (cql, level, values) -> {
                  calls.add(cql.replaceAll("\\s.*", ""));
                  return new Answer.Done(calls.size() == 3);
                })
            .run(Map.of("id", "ada", "value", "new"));

    assertThat(answer).isEqualTo(new Answer.Done(true));
    assertThat(calls).containsExactly("INSERT", "UPDATE", "INSERT");
  }
}
