package com.example.wallet;

import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.context.WebApplicationContext;

/** The ordinary test that {@link HuntTest} records. */
@SpringBootTest
class WalletCases {

  @Autowired JdbcTemplate jdbc;
  @Autowired WebApplicationContext context;

  @Test
  void aDepositSucceeds() throws Exception {
    jdbc.update("insert into wallet values (1, 0)");

    MockMvcBuilders.webAppContextSetup(context)
        .build()
        .perform(post("/deposits"))
        .andExpect(status().isOk());
  }
}
