package com.example.shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Lost update: two withdrawals read the same balance, and one overwrites the other. */
interface Wallets {

  void withdraw(String customer, int amount);

  @Service
  @Profile("!repaired")
  class Faulty implements Wallets {
    @Autowired WalletRepository wallets;

    @Override
    @Transactional
    public void withdraw(String customer, int amount) {
      wallets.findById(customer).orElseThrow().withdraw(amount);
    }
  }

  /** Locks the row while reading it. */
  @Service
  @Profile("repaired")
  class Repaired implements Wallets {
    @Autowired WalletRepository wallets;

    @Override
    @Transactional
    public void withdraw(String customer, int amount) {
      wallets.findLockedByCustomer(customer).orElseThrow().withdraw(amount);
    }
  }
}
