package dev.synod.examples.orders;

import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Sends mail in the background, with retries. The mail server is a stub that writes to the log. */
@Configuration(proxyBeanMethods = false)
class Mails {

  private static final Logger LOG = LoggerFactory.getLogger(Mails.class);

  record Mail(String order, String subject) {}

  @Bean
  Tasks<Mail> mailQueue(TaskQueues queues) {
    return queues.of("mail", Mail.class, (mail, task) -> send(mail, task.keyFor("mail")));
  }

  /** A task can run twice, so the mail server needs the key to discard the duplicate. */
  private static void send(Mail mail, UUID idempotencyKey) {
    LOG.info("Sending {} as {}", mail, idempotencyKey);
  }
}
