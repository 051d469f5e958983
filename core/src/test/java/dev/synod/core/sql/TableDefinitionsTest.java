package dev.synod.core.sql;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TableDefinitionsTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# Don't edit",
        "-- Don't edit",
        "update notes set text = 'O\\'Brien';",
        "update notes set path = 'C:\\';",
        "COPY public.notes (text) FROM stdin;\nO'Brien\n\\."
      })
  void anEarlierQuoteHidesNoDefinition(String start) {
    TableDefinitions tables = new TableDefinitions();

    tables.readScript(
        start + "\ncreate table users (email text unique, role text default 'USER');");

    assertThat(tables.tablesWithUniqueKey()).containsExactly("users");
  }

  @Test
  void anEmptyCommentOfMysqlEndsWithItsLine() {
    TableDefinitions tables = new TableDefinitions();

    tables.readScript("--\ncreate table `users` (email text unique);\n--");

    assertThat(tables.tablesWithUniqueKey()).containsExactly("users");
  }

  @Test
  void aNameMayContainADollarSign() {
    assertThat(new Tokens("insert into orders$old", Tokens.Syntax.STANDARD).name(2))
        .isEqualTo("orders$old");
  }
}
