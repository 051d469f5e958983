package dev.synod.spring.lock;

import dev.synod.patterns.lock.DistributedLock;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.stereotype.Service;

@Service
class Reports {

  private final DistributedLock lock;
  private final AtomicInteger written = new AtomicInteger();

  Reports(DistributedLock lock) {
    this.lock = lock;
  }

  int write(String month) throws InterruptedException {
    return lock.run("report/" + month, handle -> written.incrementAndGet());
  }
}
