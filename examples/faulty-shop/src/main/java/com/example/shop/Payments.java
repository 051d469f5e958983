package com.example.shop;

import org.apache.ibatis.annotations.Insert;
import org.apache.ibatis.annotations.Mapper;
import org.apache.ibatis.annotations.Update;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.client.RestClient;

/** A remote effect in a transaction: a rollback does not undo the charge. */
interface Payments {

  void pay(String order, int amount);

  record Charge(String order, int amount) {}

  @Mapper
  interface Table {
    @Insert("insert into payment (id, state) values (#{order}, 'pending')")
    void begin(String order);

    @Update("update payment set state = 'paid' where id = #{order}")
    void complete(String order);
  }

  @Service
  @Profile("!repaired")
  class Faulty implements Payments {
    @Autowired Table payments;
    @Autowired RestClient partners;

    @Override
    @Transactional
    public void pay(String order, int amount) {
      payments.begin(order);
      partners.post().uri("/charges").body(new Charge(order, amount)).retrieve().toBodilessEntity();
      payments.complete(order);
    }
  }

  /** The pending payment is committed first, so every charge has a row to reconcile it with. */
  @Service
  @Profile("repaired")
  class Repaired implements Payments {
    @Autowired Table payments;
    @Autowired RestClient partners;

    @Override
    public void pay(String order, int amount) {
      payments.begin(order);
      partners.post().uri("/charges").body(new Charge(order, amount)).retrieve().toBodilessEntity();
      payments.complete(order);
    }
  }
}
