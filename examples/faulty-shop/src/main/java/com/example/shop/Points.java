package com.example.shop;

import org.apache.ibatis.annotations.Insert;
import org.apache.ibatis.annotations.Mapper;
import org.apache.ibatis.annotations.Update;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Profile;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** A consumer that repeats an effect: a message that is delivered twice counts twice. */
interface Points {

  /** Awards points for a review. The key is the customer, and the value is the review's ID. */
  void reviewed(ConsumerRecord<String, String> review);

  @Mapper
  interface Table {
    @Update("update points set total = total + 10 where customer = #{customer}")
    void award(String customer);

    @Insert("insert into inbox (id) values (#{review}) on conflict do nothing")
    boolean isNew(String review);
  }

  @Service
  @Profile("!repaired")
  class Faulty implements Points {
    @Autowired Table points;

    @Override
    @KafkaListener(topics = "reviews")
    @Transactional
    public void reviewed(ConsumerRecord<String, String> review) {
      points.award(review.key());
    }
  }

  /** The review's ID is stored in the same transaction as its effect. */
  @Service
  @Profile("repaired")
  class Repaired implements Points {
    @Autowired Table points;

    @Override
    @KafkaListener(topics = "reviews")
    @Transactional
    public void reviewed(ConsumerRecord<String, String> review) {
      if (points.isNew(review.value())) {
        points.award(review.key());
      }
    }
  }
}
