package com.example.shop;

import org.apache.ibatis.annotations.Insert;
import org.apache.ibatis.annotations.Mapper;
import org.apache.ibatis.annotations.Select;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** A lock that ends before the commit: the next holder does not see the booking yet. */
interface Seats {

  void book(int seat, String customer);

  @Mapper
  interface Table {
    @Select("select count(*) from booking where seat = #{seat}")
    int bookings(int seat);

    @Insert("insert into booking (seat, customer) values (#{seat}, #{customer})")
    void insert(int seat, String customer);

    default void bookIfFree(int seat, String customer) {
      if (bookings(seat) == 0) {
        insert(seat, customer);
      }
    }
  }

  @Service
  @Profile("!repaired")
  class Faulty implements Seats {
    @Autowired Table seats;
    @Autowired LockService locks;

    @Override
    @Transactional
    public void book(int seat, String customer) {
      locks.withLock("seat-" + seat, () -> seats.bookIfFree(seat, customer));
    }
  }

  /** The transaction is inside the lock. */
  @Service
  @Profile("repaired")
  class Repaired implements Seats {
    @Autowired Table seats;
    @Autowired LockService locks;
    @Autowired TransactionTemplate transaction;

    @Override
    public void book(int seat, String customer) {
      locks.withLock(
          "seat-" + seat,
          () -> transaction.executeWithoutResult(status -> seats.bookIfFree(seat, customer)));
    }
  }
}
