package com.example.shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

/** The client of a lock service, whose locks all instances share. */
@Component
class LockService {
  @Autowired RestClient partners;

  /** Runs the work under the named lock, or throws if the lock is taken. */
  void withLock(String name, Runnable work) {
    partners.put().uri("/locks/{name}", name).retrieve().toBodilessEntity();
    try {
      work.run();
    } finally {
      partners.delete().uri("/locks/{name}", name).retrieve().toBodilessEntity();
    }
  }
}
