package com.example.shop;

import java.util.List;
import org.apache.ibatis.annotations.Insert;
import org.apache.ibatis.annotations.Mapper;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.annotations.Update;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Profile;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.web.client.RestClient;

/** A failure between steps: the refund is recorded, but the money is never sent. */
interface Refunds {

  void refund(String order);

  @Mapper
  interface Table {
    @Insert("insert into refund (id, sent) values (#{order}, false)")
    void insert(String order);

    @Update("update refund set sent = true where id = #{order}")
    void markSent(String order);

    @Select("select id from refund where not sent order by id")
    List<String> unsent();
  }

  @Service
  @Profile("!repaired")
  class Faulty implements Refunds {
    @Autowired Table refunds;
    @Autowired RestClient partners;

    @Override
    public void refund(String order) {
      refunds.insert(order);
      partners.put().uri("/refunds/{order}", order).retrieve().toBodilessEntity();
      refunds.markSent(order);
    }
  }

  /** A job resumes unfinished refunds. The provider pays only once per order. */
  @Service
  @Profile("repaired")
  class Repaired implements Refunds {
    @Autowired Table refunds;
    @Autowired RestClient partners;

    @Override
    public void refund(String order) {
      refunds.insert(order);
      send(order);
    }

    @Scheduled(initialDelayString = "10m", fixedDelayString = "10m")
    public void resume() {
      refunds.unsent().forEach(this::send);
    }

    private void send(String order) {
      partners.put().uri("/refunds/{order}", order).retrieve().toBodilessEntity();
      refunds.markSent(order);
    }
  }
}
