package dev.synod.spring.idempotency;

import dev.synod.patterns.idempotency.IdempotencyOptions;
import dev.synod.patterns.idempotency.http.IdempotentHttpOptions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Configuration properties for idempotent requests.
 *
 * @param retention How long a response is stored and replayed to duplicate requests.
 * @param lease Time after which a request is considered abandoned if its instance has crashed.
 * @param patience Alias for `synod.idempotency.wait-timeout`; ignored if both are set.
 * @param documentation URL of your idempotency key documentation, included in error responses.
 * @param maxRequestSize Maximum body size of a request with an idempotency key. Larger requests are
 *     rejected with status 413.
 * @param waitTimeout How long a duplicate request waits for the original request before it is
 *     rejected with status 409. By default, it does not wait.
 */
@ConfigurationProperties(prefix = "synod.idempotency")
public record IdempotencyProperties(
    @DefaultValue("1d") Duration retention,
    @DefaultValue("30s") Duration lease,
    @DefaultValue("0s") Duration patience,
    @DefaultValue("about:blank") String documentation,
    @DefaultValue("1MB") DataSize maxRequestSize,
    @Nullable Duration waitTimeout) {

  static final List<String> METHODS = List.of("DELETE", "PATCH", "POST", "PUT");

  /** Creates an instance with all properties. Used for property binding. */
  @ConstructorBinding
  public IdempotencyProperties {}

  /** Creates an instance in which {@code patience} is the wait timeout. */
  public IdempotencyProperties(
      Duration retention,
      Duration lease,
      Duration patience,
      String documentation,
      DataSize maxRequestSize) {
    this(retention, lease, patience, documentation, maxRequestSize, null);
  }

  IdempotencyOptions options() {
    Duration wait = Objects.requireNonNullElse(waitTimeout, patience);
    IdempotencyOptions usual = IdempotencyOptions.DEFAULT;
    return new IdempotencyOptions(lease, retention, wait, usual.recovery(), usual.resultBytes());
  }

  IdempotentHttpOptions http() {
    if (maxRequestSize.toBytes() >= Integer.MAX_VALUE) {
      throw new IllegalArgumentException("the size must be less than 2GB");
    }
    IdempotentHttpOptions usual = IdempotentHttpOptions.documentedAt(documentation);
    return new IdempotentHttpOptions(
        usual.documentation(),
        new TreeSet<>(METHODS),
        usual.keyRequired(),
        usual.comparedHeaders(),
        usual.storedHeaders(),
        Math.toIntExact(maxRequestSize.toBytes()),
        usual.policy(),
        usual.whileInProgress(),
        usual.sanitiser());
  }
}
