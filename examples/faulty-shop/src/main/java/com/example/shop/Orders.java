package com.example.shop;

import java.util.List;
import org.apache.ibatis.annotations.Delete;
import org.apache.ibatis.annotations.Insert;
import org.apache.ibatis.annotations.Mapper;
import org.apache.ibatis.annotations.Select;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Profile;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** A dual write: the order is saved, but the warehouse never hears of it. */
interface Orders {

  void place(String order);

  @Mapper
  interface Table {
    @Insert("insert into purchase (id) values (#{order})")
    void insert(String order);

    @Insert("insert into outbox (id) values (#{order})")
    void enqueue(String order);

    @Select("select id from outbox order by id")
    List<String> queued();

    @Delete("delete from outbox where id = #{order}")
    void dequeue(String order);
  }

  @Service
  @Profile("!repaired")
  class Faulty implements Orders {
    @Autowired Table orders;
    @Autowired KafkaTemplate<String, String> kafka;

    @Override
    public void place(String order) {
      orders.insert(order);
      kafka.send("orders", order, "placed").join();
    }
  }

  /** The message is committed with the order, and a job sends it at least once. */
  @Service
  @Profile("repaired")
  class Repaired implements Orders {
    @Autowired Table orders;
    @Autowired KafkaTemplate<String, String> kafka;

    @Override
    @Transactional
    public void place(String order) {
      orders.insert(order);
      orders.enqueue(order);
    }

    @Scheduled(initialDelayString = "10m", fixedDelayString = "10m")
    public void relay() {
      for (String order : orders.queued()) {
        kafka.send("orders", order, "placed").join();
        orders.dequeue(order);
      }
    }
  }
}
