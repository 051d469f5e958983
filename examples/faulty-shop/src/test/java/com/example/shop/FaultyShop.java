package com.example.shop;

import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Runs the scenarios against the faulty shop. */
@ActiveProfiles("faulty")
class FaultyShop extends ShopScenarios {

  @DynamicPropertySource
  static void database(DynamicPropertyRegistry properties) {
    Postgres.use("faulty", properties);
  }
}
