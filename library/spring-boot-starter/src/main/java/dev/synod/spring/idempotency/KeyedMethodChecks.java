package dev.synod.spring.idempotency;

import dev.synod.spring.proxy.SelfInvocations;
import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.AnnotationVisitor;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ClassUtils;

/** Fails the startup if a method with a key expression would not be protected. */
final class KeyedMethodChecks {

  private static final List<String> BATCHES =
      List.of(
          "java.util.Collection",
          "org.apache.kafka.clients.consumer.ConsumerRecords",
          "org.apache.pulsar.client.api.Messages");

  private KeyedMethodChecks() {}

  static void check(AnnotatedMethod method) {
    method.requireSynchronous();
    requireInterceptable(method);
    if (setsInTransactionToFalse(method)) {
      throw method.refusal(
          "sets inTransaction = false, although a method with a key always runs in a transaction",
          "Remove inTransaction. For side effects outside the database, use the Idempotency bean.");
    }
    if (isListener(method)) {
      requireSingleMessages(method);
    }
    if (method.usesOutboxId()) {
      requireRecord(method);
    }
    for (Class<?> parameter : method.method().getParameterTypes()) {
      if (!DeferredAcknowledgment.supports(parameter)
          && (parameter.getName().equals("com.rabbitmq.client.Channel")
              || (parameter.isInterface()
                  && parameter.getSimpleName().matches(".*Acknowledge?ment")))) {
        throw method.refusal(
            "acknowledges messages through %s, so a skipped duplicate would never be acknowledged"
                .formatted(parameter.getSimpleName()),
            "Let the listener container acknowledge messages, or move @Idempotent to a service that"
                + " the listener calls.");
      }
    }
  }

  /** Only the container's thread knows the current record. */
  private static void requireRecord(AnnotatedMethod method) {
    boolean async =
        method.annotations().isPresent(Async.class)
            || AnnotatedElementUtils.hasAnnotation(method.type(), Async.class);
    if (async
        && Stream.of(method.method().getParameterTypes())
            .noneMatch(type ->
                AnnotatedMethod.isA(type, "org.apache.kafka.clients.consumer.ConsumerRecord"))) {
      throw method.refusal(
          "is @Async, so it cannot read the ID header of its record",
          "Remove @Async, which also commits the offset before the method has run.");
    }
  }

  private static void requireInterceptable(AnnotatedMethod method) {
    int unseen = Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL;
    if ((method.method().getModifiers() & unseen) != 0
        || Modifier.isFinal(method.type().getModifiers())) {
      throw method.refusal(
          "is private, static or final, or in a final class, so a proxy cannot intercept it",
          "Remove the modifier. In Kotlin, make the class and the function open.");
    }
    // A caller with a key of its own is no excuse, so no annotation is named.
    List<String> callers = SelfInvocations.of(method.type(), method.method(), Annotation.class);
    if (!callers.isEmpty()) {
      throw method.refusal(
          "the method '%s' calls it by self-invocation, which bypasses the proxy"
              .formatted(callers.getFirst()),
          "Move the method to another bean, or move @Idempotent to the caller.");
    }
  }

  /** Recognizes the annotations of Kafka, RabbitMQ, JMS, SQS and Pulsar, which are all optional. */
  static boolean isListener(AnnotatedMethod method) {
    return method.annotations().stream()
        .anyMatch(each ->
            each.getType()
                .getSimpleName()
                .matches("(Kafka|Rabbit|Jms|Sqs|Pulsar)(Listeners?|Handler)"));
  }

  private static void requireSingleMessages(AnnotatedMethod method) {
    boolean batch =
        method.annotations().stream()
            .anyMatch(
                each -> each.getValue("batch").map(String::valueOf).orElse("").equals("true"));
    for (int index = 0; index < method.method().getParameterCount(); index++) {
      ResolvableType parameter =
          ResolvableType.forMethodParameter(method.method(), index, method.type());
      boolean wrapped =
          AnnotatedMethod.isA(parameter.toClass(), "org.springframework.messaging.Message");
      Class<?> payload = (wrapped ? parameter.getGeneric(0) : parameter).toClass();
      boolean header =
          MergedAnnotations.from(method.method().getParameters()[index])
              .isPresent("org.springframework.messaging.handler.annotation.Header");
      batch |= !header && BATCHES.stream().anyMatch(name -> AnnotatedMethod.isA(payload, name));
    }
    if (batch) {
      throw method.refusal(
          "receives batches, and a redelivered batch may contain other messages",
          "Move @Idempotent to a service method that the listener calls for each message.");
    }
  }

  /** Reflection cannot tell an explicit false from the default; the class file can. */
  private static boolean setsInTransactionToFalse(AnnotatedMethod method) {
    if (method.how().inTransaction()
        || !(method.annotations().get(Idempotent.class).getSource() instanceof Method source)) {
      return false;
    }
    Class<?> type = source.getDeclaringClass();
    try (InputStream file = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
      WrittenAttributes attributes = new WrittenAttributes(source);
      if (file != null) {
        new ClassReader(file).accept(attributes, ClassReader.SKIP_CODE);
      }
      return attributes.names.contains("inTransaction");
    } catch (IOException | IllegalArgumentException unreadable) {
      return false; // As in a native image. The transaction is the safe choice.
    }
  }

  /** Collects the names of the attributes that the source code gives to a method's annotation. */
  private static final class WrittenAttributes extends ClassVisitor {

    private final Method method;
    private final Set<String> names = new HashSet<>();

    WrittenAttributes(Method method) {
      super(SpringAsmInfo.ASM_VERSION);
      this.method = method;
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
        int access,
        String name,
        String descriptor,
        @Nullable String signature,
        String @Nullable [] exceptions) {
      if (!name.equals(method.getName()) || !descriptor.equals(Type.getMethodDescriptor(method))) {
        return null;
      }
      return new MethodVisitor(SpringAsmInfo.ASM_VERSION) {
        @Override
        public @Nullable AnnotationVisitor visitAnnotation(String type, boolean visible) {
          return type.equals(Type.getDescriptor(Idempotent.class)) ? attributes() : null;
        }
      };
    }

    private AnnotationVisitor attributes() {
      return new AnnotationVisitor(SpringAsmInfo.ASM_VERSION) {
        @Override
        public void visit(String attribute, Object value) {
          names.add(attribute);
        }
      };
    }
  }
}
