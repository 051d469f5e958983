package dev.synod.boot;

import java.util.UUID;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** An application that uses each feature of the starter once. */
@SpringBootApplication(proxyBeanMethods = false)
class Shop {

  record Order(UUID id) {}
}
