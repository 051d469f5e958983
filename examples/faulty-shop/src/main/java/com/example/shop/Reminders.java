package com.example.shop;

import java.util.List;
import org.apache.ibatis.annotations.Mapper;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.annotations.Update;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Profile;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.web.client.RestClient;

/** A job on each replica: with two instances, both send the nightly reminders. */
interface Reminders {

  void remind();

  @Mapper
  interface Table {
    @Select("select customer from cart where not reminded order by customer")
    List<String> abandoned();

    @Update("update cart set reminded = true where customer = #{customer} and not reminded")
    boolean markReminded(String customer);
  }

  @Service
  @Profile("!repaired")
  class Faulty implements Reminders {
    @Autowired Table carts;
    @Autowired RestClient partners;

    @Override
    @Scheduled(cron = "0 0 1 * * *", zone = "UTC")
    public void remind() {
      for (String customer : carts.abandoned()) {
        carts.markReminded(customer);
        partners.post().uri("/mails/{customer}", customer).retrieve().toBodilessEntity();
      }
    }
  }

  /** Only the instance whose update changes the row sends the reminder: at most once. */
  @Service
  @Profile("repaired")
  class Repaired implements Reminders {
    @Autowired Table carts;
    @Autowired RestClient partners;

    @Override
    @Scheduled(cron = "0 0 1 * * *", zone = "UTC")
    public void remind() {
      for (String customer : carts.abandoned()) {
        if (carts.markReminded(customer)) {
          partners.post().uri("/mails/{customer}", customer).retrieve().toBodilessEntity();
        }
      }
    }
  }
}
