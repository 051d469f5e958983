package dev.synod.junit.hunt.call;

import dev.synod.core.api.Internal;
import dev.synod.junit.hunt.result.Operation;
import dev.synod.junit.outcome.Reply;
import dev.synod.junit.spring.Instance;
import java.util.Optional;
import java.util.Set;

/** A call that a test makes directly, of a service or a controller. */
@Internal
public record ServiceCall(Invocation invocation) implements Call {

  @Override
  public String name() {
    return invocation.target().name();
  }

  @Override
  public Operation.Kind kind() {
    return Operation.Kind.SERVICE;
  }

  @Override
  public Reply perform(Instance instance) {
    return invocation.perform(instance);
  }

  @Override
  public ServiceCall with(Substitution substitution) {
    return new ServiceCall(invocation.with(substitution));
  }

  @Override
  public Optional<IdempotencyKey> idempotencyKey() {
    return IdempotencyKey.find(name(), fields(), invocation.target().method());
  }

  @Override
  public Set<String> secrets() {
    return Secrets.in(fields(), invocation.replySecrets());
  }

  @Override
  public String toString() {
    return name();
  }
}
