package com.example.shop;

import org.apache.ibatis.annotations.Insert;
import org.apache.ibatis.annotations.Mapper;
import org.apache.ibatis.annotations.Select;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** State in one replica: {@code synchronized} does not exclude a second instance. */
interface Invoices {

  void issue(String customer);

  @Mapper
  interface Table {
    @Select("select coalesce(max(number), 0) from invoice")
    int lastNumber();

    @Select("update invoice_counter set number = number + 1 returning number")
    int nextNumber();

    @Insert("insert into invoice (number, customer) values (#{number}, #{customer})")
    void insert(int number, String customer);
  }

  @Service
  @Profile("!repaired")
  class Faulty implements Invoices {
    @Autowired Table invoices;

    @Override
    public synchronized void issue(String customer) {
      invoices.insert(invoices.lastNumber() + 1, customer);
    }
  }

  /** The database hands out the numbers. */
  @Service
  @Profile("repaired")
  class Repaired implements Invoices {
    @Autowired Table invoices;

    @Override
    @Transactional
    public void issue(String customer) {
      invoices.insert(invoices.nextNumber(), customer);
    }
  }
}
