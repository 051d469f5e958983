package dev.synod.patterns.idempotency.http;

import dev.synod.patterns.idempotency.ActionContext;
import java.util.Optional;

/**
 * Handles a request that is not a repetition.
 *
 * @param <X> what it throws
 */
@FunctionalInterface
public interface Endpoint<X extends Exception> {

  /**
   * Handles a request.
   *
   * @param context the fencing token and keys for other services; empty if the request is not
   *     protected, because of its method or because it has no key and needs none
   */
  HttpResponse handle(HttpRequest request, Optional<ActionContext> context) throws X;
}
