package dev.synod.rehearsal.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class SqlClientTest {

  /** What a client knows after an error with an SQL state. */
  private static Answer after(String state) {
    return new SqlClient("", "", new Properties()).after(new SQLException("", state), false);
  }

  @Test
  void anErrorSaysWhetherTheStatementHadAnEffect() {
    assertThat(after("40001")).isInstanceOf(Answer.Failed.class);
    assertThat(after("40003")).isInstanceOf(Answer.Unknown.class);
    assertThat(after("08006")).isInstanceOf(Answer.Unknown.class);
    assertThat(after("23505")).isEqualTo(new Answer.Done(false));
  }
}
