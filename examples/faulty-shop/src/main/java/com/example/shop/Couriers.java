package com.example.shop;

import org.apache.ibatis.annotations.Mapper;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.annotations.Update;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;

/** Write skew: each of two couriers sees that the other is on duty, and both leave. */
interface Couriers {

  void leave(String name);

  @Mapper
  interface Table {
    @Select("select count(*) from courier where on_duty")
    int onDuty();

    @Update("update courier set on_duty = false where name = #{name}")
    void leave(String name);
  }

  @Service
  @Profile("!repaired")
  class Faulty implements Couriers {
    @Autowired Table couriers;

    @Override
    @Transactional(isolation = Isolation.REPEATABLE_READ)
    public void leave(String name) {
      if (couriers.onDuty() > 1) {
        couriers.leave(name);
      }
    }
  }

  /** At this isolation level, PostgreSQL rolls back one of the two transactions. */
  @Service
  @Profile("repaired")
  class Repaired implements Couriers {
    @Autowired Table couriers;

    @Override
    @Transactional(isolation = Isolation.SERIALIZABLE)
    public void leave(String name) {
      if (couriers.onDuty() > 1) {
        couriers.leave(name);
      }
    }
  }
}
