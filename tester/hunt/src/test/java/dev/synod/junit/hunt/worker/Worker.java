package dev.synod.junit.hunt.worker;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

/** An application whose only entry point is a listener that is not idempotent. */
@SpringBootApplication
class Worker {

  @Service
  static class Votes {
    @Autowired JdbcTemplate sql;

    @KafkaListener(topics = "votes")
    public void count(String name) {
      sql.update("insert into vote values (?)", name);
    }
  }
}
