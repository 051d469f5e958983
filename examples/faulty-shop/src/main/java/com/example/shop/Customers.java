package com.example.shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * Check-then-act: two registrations both find that the address is free. The repair is not in Java:
 * it is the unique index in {@code repairs.sql}.
 */
@Service
class Customers {
  @Autowired CustomerRepository customers;

  @Transactional
  public void register(String email) {
    if (customers.existsByEmail(email)) {
      throw new IllegalStateException("already registered");
    }
    customers.save(new Customer(email));
  }
}
