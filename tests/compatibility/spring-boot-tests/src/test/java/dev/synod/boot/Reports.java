package dev.synod.boot;

import dev.synod.spring.job.OnOneInstance;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@Service
class Reports {

  private final AtomicInteger written = new AtomicInteger();

  @Scheduled(cron = "0 0 0 1 1 *")
  @OnOneInstance
  public void write() {
    written.incrementAndGet();
  }

  public int written() {
    return written.get();
  }
}
