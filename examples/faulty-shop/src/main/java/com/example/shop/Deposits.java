package com.example.shop;

import org.apache.ibatis.annotations.Insert;
import org.apache.ibatis.annotations.Mapper;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** A caller's retry: a deposit that committed but reported an error is credited again. */
interface Deposits {

  /** Credits a wallet. The caller sends the same key with each attempt. */
  void deposit(String idempotencyKey, String customer, int amount);

  @Mapper
  interface Table {
    @Insert("insert into deposit (id) values (#{id}) on conflict do nothing")
    boolean isNew(String id);
  }

  @Service
  @Profile("!repaired")
  class Faulty implements Deposits {
    @Autowired Transfers.Table wallets;

    @Override
    @Transactional
    public void deposit(String idempotencyKey, String customer, int amount) {
      wallets.add(customer, amount);
    }
  }

  /** The caller's key commits with the credit. */
  @Service
  @Profile("repaired")
  class Repaired implements Deposits {
    @Autowired Table deposits;
    @Autowired Transfers.Table wallets;

    @Override
    @Transactional
    public void deposit(String idempotencyKey, String customer, int amount) {
      if (deposits.isNew(idempotencyKey)) {
        wallets.add(customer, amount);
      }
    }
  }
}
