package com.example.wallet;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.JdbcTemplateAutoConfiguration;
import org.springframework.boot.autoconfigure.web.servlet.WebMvcAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** An application whose concurrent deposits lose an update. */
@SpringBootConfiguration(proxyBeanMethods = false)
@ImportAutoConfiguration({
  DataSourceAutoConfiguration.class,
  JdbcTemplateAutoConfiguration.class,
  WebMvcAutoConfiguration.class
})
class Wallet {

  @RestController
  static class Deposits {
    private final JdbcTemplate jdbc;

    Deposits(JdbcTemplate jdbc) {
      this.jdbc = jdbc;
      jdbc.execute("create table if not exists wallet (id int primary key, balance int)");
    }

    @PostMapping("/deposits")
    void deposit() {
      int balance = jdbc.queryForObject("select balance from wallet where id = 1", Integer.class);
      jdbc.update("update wallet set balance = ? where id = 1", balance + 10);
    }
  }
}
