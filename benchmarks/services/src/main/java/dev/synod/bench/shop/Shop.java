package dev.synod.bench.shop;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** One instance of a service. */
@SpringBootApplication(proxyBeanMethods = false)
public final class Shop {

  private Shop() {}

  /** Starts the service that {@code spring.profiles.active} names. */
  public static void main(String[] arguments) {
    SpringApplication.run(Shop.class, arguments);
  }
}
