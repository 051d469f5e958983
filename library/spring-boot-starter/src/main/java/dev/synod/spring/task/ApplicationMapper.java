package dev.synod.spring.task;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import dev.synod.patterns.idempotency.JsonMapping;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Finds the application's Jackson mapper. All of its settings apply, except that a date keeps its
 * offset and time zone, and that a missing property gets its default, as in the record format.
 */
final class ApplicationMapper {

  private ApplicationMapper() {}

  /** Returns a mapping that looks for the bean on first use, because most payloads need none. */
  static JsonMapping deferred(BeanFactory beans, Environment environment) {
    // No lock is held during the lookup, which can wait for the lock of the bean factory.
    AtomicReference<@Nullable JsonMapping> cache = new AtomicReference<>();
    Supplier<JsonMapping> found =
        () ->
            Objects.requireNonNull(
                cache.updateAndGet(known -> known == null ? find(beans, environment) : known));
    return new JsonMapping(
        value -> found.get().writer().write(value),
        (json, type) -> found.get().reader().read(json, type));
  }

  private static JsonMapping find(BeanFactory beans, Environment environment) {
    Supplier<Optional<JsonMapping>> second =
        () -> has("com.fasterxml.jackson") ? Jackson2.find(beans) : Optional.empty();
    Supplier<Optional<JsonMapping>> third =
        () -> has("tools.jackson") ? Jackson3.find(beans) : Optional.empty();
    String preferred =
        environment.getProperty(
            "spring.http.converters.preferred-json-mapper",
            environment.getProperty("spring.http.codecs.preferred-json-mapper", ""));
    return (preferred.equalsIgnoreCase("jackson2")
            ? second.get().or(third)
            : third.get().or(second))
        .orElseThrow(() ->
            new IllegalStateException(
                "the application has no Jackson mapper bean. Add spring-boot-starter-jackson"
                    + " (Spring Boot 3: spring-boot-starter-json), annotate a test slice with"
                    + " @AutoConfigureJson, or declare a JsonMapping bean for another mapper"));
  }

  private static boolean has(String jackson) {
    return ClassUtils.isPresent(
        jackson + ".databind.ObjectMapper", ApplicationMapper.class.getClassLoader());
  }

  /** Loaded only if Jackson 3 is on the class path. */
  private static final class Jackson3 {
    static Optional<JsonMapping> find(BeanFactory beans) {
      // The mappers for XML and other formats are also of type ObjectMapper.
      return Optional.<ObjectMapper>ofNullable(
              beans.getBeanProvider(JsonMapper.class).getIfAvailable())
          .or(() -> Optional.ofNullable(beans.getBeanProvider(ObjectMapper.class).getIfAvailable()))
          .map(mapper -> {
            ObjectWriter writer = mapper.writer().with(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID);
            ObjectReader reader =
                mapper
                    .reader()
                    .without(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                    .without(
                        tools.jackson.databind.DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                        tools.jackson.databind.DeserializationFeature
                            .FAIL_ON_MISSING_CREATOR_PROPERTIES,
                        tools.jackson.databind.DeserializationFeature
                            .FAIL_ON_NULL_CREATOR_PROPERTIES);
            return new JsonMapping(
                writer.without(DateTimeFeature.WRITE_DATES_WITH_CONTEXT_TIME_ZONE)
                    ::writeValueAsString,
                (json, type) -> reader.forType(type).readValue(json));
          });
    }
  }

  /** Loaded only if Jackson 2 is on the class path. */
  private static final class Jackson2 {
    static Optional<JsonMapping> find(BeanFactory beans) {
      var type = com.fasterxml.jackson.databind.ObjectMapper.class;
      return Optional.ofNullable(beans.getBeanProvider(type).getIfAvailable())
          .map(mapper -> {
            var writer = mapper.writer().with(SerializationFeature.WRITE_DATES_WITH_ZONE_ID);
            var reader =
                mapper
                    .reader()
                    .without(
                        DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE,
                        DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                        DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                        DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);
            return new JsonMapping(
                writer.without(SerializationFeature.WRITE_DATES_WITH_CONTEXT_TIME_ZONE)
                    ::writeValueAsString,
                (json, target) -> reader.forType(target).readValue(json));
          });
    }
  }
}
