package dev.synod.spring.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariConfig;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaUrlTest {

  private static String complete(String primary, String replica) throws UnroutableException {
    HikariConfig pool = new HikariConfig();
    pool.setJdbcUrl("jdbc:" + primary);
    pool.setUsername("shop");
    return new ReplicaUrl("jdbc:" + replica).completedFrom(pool);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          postgresql://p/d?currentSchema=a&new=1 | postgresql://r/d | ?currentSchema=a&new=1
          postgresql://p/d?options=-c%20a=b | postgresql://r/d?sslmode=require | &options=-c%20a=b
          postgresql://p/d?targetServerType=primary&sslmode=require | postgresql://r/d | ''
          postgresql://p/d?password=a | postgresql://r/d?user=shop&password=b | ''
          mariadb://p/d?localSocket=/p.sock | mariadb://r/d | ''
          mysql://a:b@p:1/d | mysql://a:c@(host=r,port=2)/d?readOnlyMode=always | ''
          postgresql://p/d?a=1 | postgresql://r/d?a=1&prepareThreshold=0 | ''
          mariadb:sequential://p/d?initSql=START TRANSACTION READ WRITE;COMMIT | mariadb://r | ''
          mariadb://p/d?initSql=SET ROLE a | mariadb:loadbalance://r,s/d | ?initSql=SET ROLE a
          """)
  void aReplicaInheritsTheParametersThatCanChangeResults(
      String primary, String replica, String added) throws UnroutableException {
    assertThat(complete(primary, replica)).isEqualTo("jdbc:" + replica + added);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          postgresql://p/d?currentSchema=a | postgresql://r/d?currentSchema=secret | currentSchema
          postgresql://p/d | postgresql://r/d?options=secret | options
          postgresql://p/d | postgresql://r/d?user=secret | user
          mysql://p/d | mysql://admin:secret@r/d | other users or settings
          mysql://address=(host=p)(user=secret)/d | mysql://r/d | other users or settings
          p6spy:postgresql://p/d | postgresql://r/d?password=secret | jdbc:p6spy:postgresql
          """)
  void aDifferenceIsNamedWithoutItsValue(String primary, String replica, String named) {
    assertThatThrownBy(() -> complete(primary, replica))
        .isInstanceOf(UnroutableException.class)
        .hasMessageContainingAll("All reads use the primary", named, "r/d")
        .hasMessageNotContaining("secret");
  }
}
