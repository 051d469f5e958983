package com.example.bugs;

import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Spring Integration's lock table in H2. */
final class LockTable {

  private LockTable() {}

  static DataSource empty() {
    DataSource database = new DriverManagerDataSource("jdbc:h2:mem:locks;DB_CLOSE_DELAY=-1");
    new JdbcTemplate(database)
        .execute(
            """
            drop table if exists INT_LOCK;
            create table INT_LOCK (LOCK_KEY char(36), REGION varchar(100), CLIENT_ID varchar(36),
              CREATED_DATE timestamp, primary key (LOCK_KEY, REGION))
            """);
    return database;
  }
}
