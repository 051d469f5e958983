package dev.synod.junit.outcome;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.synod.junit.Network;
import dev.synod.junit.Simulation;
import dev.synod.junit.run.RunThreads;
import dev.synod.patterns.idempotency.IdempotencyKey;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.MimeMessageHelper;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;

class MethodCallTest {

  record Refund(String idempotencyKey) {}

  interface Bank {
    String charge(List<String> items);

    String refund(Refund refund);

    String pay(UUID idempotencyKey);

    String transfer(IdempotencyKey reference);

    String book(UUID account);

    void updateAddress(String address);

    void publishReceipt(String receipt);

    @PostMapping("/payouts")
    String payout();

    @GetMapping("/orders")
    String placeOfBusiness();

    String exchangeRate();

    void validate(String card);

    void unlock(String name);

    void execute(Runnable work);

    boolean sendUnlessBlocked();
  }

  interface S3Client {
    String copyObject(String key);

    String createBucket(String name);
  }

  interface StreamBridge {
    void send(String binding, String payload);
  }

  /** Returns the effects of calls on a remote object that returns null and false. */
  private static <T> List<Effect> effects(Class<T> type, Consumer<T> calls) {
    Object target =
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> method.getReturnType() == boolean.class ? false : null);
    List<Effect> effects = new ArrayList<>();
    Simulation.seeds(1)
        .explore(run -> {
          calls.accept(
              run.remote(type, type.cast(target), Network.of(Duration.ZERO, Duration.ZERO)));
          effects.clear();
          effects.addAll(Effects.of(RunThreads.current()).all());
        });
    return effects;
  }

  @Test
  void commandsAreEffectsAndSomeCanBeRepeated() {
    List<Effect> effects =
        effects(
            Bank.class,
            bank -> {
              List<String> items = new ArrayList<>(List.of("tea"));
              bank.charge(items);
              items.clear();
              bank.payout();
              bank.refund(new Refund("r1"));
              bank.updateAddress("Oslo");
              bank.publishReceipt("r1");
            });

    assertThat(effects)
        .extracting(Effect::target, Effect::kind, Effect::repeatable)
        .containsExactly(
            tuple("Bank.charge", Effect.Kind.CALL, false),
            tuple("Bank.payout", Effect.Kind.CALL, false),
            tuple("Bank.refund", Effect.Kind.CALL, true),
            tuple("Bank.updateAddress", Effect.Kind.CALL, true),
            tuple("Bank.publishReceipt", Effect.Kind.MESSAGE, true));
    assertThat(effects.getFirst().payload()).isEqualTo(Value.of(List.of("tea")));
  }

  @Test
  void aKeyCanBeAUuidOrHaveATypeOfItsOwn() {
    UUID key = new UUID(1, 7);
    List<Effect> effects =
        effects(
            Bank.class,
            bank -> {
              bank.pay(key);
              bank.transfer(new IdempotencyKey(key.toString()));
              bank.book(key);
            });

    assertThat(effects)
        .extracting(Effect::key)
        .containsExactly(key.toString(), key.toString(), null);
  }

  @Test
  void theTableOfLibraryCallsDecidesBeforeTheVerb() {
    List<Effect> effects = effects(StreamBridge.class, bridge -> bridge.send("orders", "o1"));
    effects.addAll(effects(S3Client.class, s3 -> s3.copyObject("receipt")));
    effects.addAll(effects(S3Client.class, s3 -> s3.createBucket("receipts")));

    assertThat(effects)
        .extracting(Effect::target, Effect::kind, Effect::repeatable)
        .containsExactly(
            tuple("StreamBridge.send", Effect.Kind.MESSAGE, true),
            tuple("S3Client.copyObject", Effect.Kind.CALL, true),
            tuple("S3Client.createBucket", Effect.Kind.CALL, false));
  }

  @Test
  void queriesLocksAndRejectedCommandsAreNoEffects() {
    assertThat(
            effects(
                Bank.class,
                bank -> {
                  bank.placeOfBusiness();
                  bank.exchangeRate();
                  bank.validate("4242");
                  bank.unlock("o1");
                  bank.execute(() -> {});
                  bank.sendUnlessBlocked();
                }))
        .isEmpty();
  }

  @Test
  void aMailConsistsOfItsRecipientsSubjectAndText() throws Exception {
    SimpleMailMessage simple = new SimpleMailMessage();
    simple.setTo("ann@example.com");
    simple.setSubject("Receipt");
    simple.setText("Thanks");
    MimeMessage mime = new MimeMessage((Session) null);
    MimeMessageHelper parts = new MimeMessageHelper(mime, true);
    parts.setTo("ann@example.com");
    parts.setSubject("Receipt");
    parts.setText("Thanks", true);
    parts.addAttachment("receipt.txt", new ByteArrayResource(new byte[] {'5'}));

    List<Effect> effects =
        effects(
            JavaMailSender.class,
            sender -> {
              sender.createMimeMessage();
              sender.send(simple);
              sender.send(new MimeMessage[] {mime});
            });

    Value mail =
        Value.of(Map.of("to", List.of("ann@example.com"), "subject", "Receipt", "text", "Thanks"));
    Effect sent = new Effect(Effect.Kind.MAIL, "JavaMailSender.send", null, false, mail);
    assertThat(effects).containsExactly(sent, sent);
  }
}
