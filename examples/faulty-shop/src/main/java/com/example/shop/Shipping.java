package com.example.shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Service;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;

/** An unsafe retry: after a timeout, the first attempt may have taken effect. */
interface Shipping {

  void ship(String order);

  record Parcel(String order) {}

  private static void retryOnce(RestClient.RequestBodySpec request) {
    try {
      request.retrieve().toBodilessEntity();
    } catch (ResourceAccessException timeout) {
      request.retrieve().toBodilessEntity();
    }
  }

  @Service
  @Profile("!repaired")
  class Faulty implements Shipping {
    @Autowired RestClient partners;

    @Override
    public void ship(String order) {
      retryOnce(partners.post().uri("/parcels").body(new Parcel(order)));
    }
  }

  /** The carrier recognizes the second attempt by its key. */
  @Service
  @Profile("repaired")
  class Repaired implements Shipping {
    @Autowired RestClient partners;

    @Override
    public void ship(String order) {
      retryOnce(
          partners.post().uri("/parcels").header("Idempotency-Key", order).body(new Parcel(order)));
    }
  }
}
