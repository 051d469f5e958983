package dev.synod.agent.rewrite;

import dev.synod.agent.hooks.ClientHooks;
import java.util.List;

/** Reports each use of an HTTP client whose transport a Spring test can replace. */
final class ClientRules {

  private ClientRules() {}

  static List<Rule> all() {
    Hook used = Hook.of(ClientHooks.class, "used");
    return List.of(
        Rule.intercept(
            "org/springframework/http/client/support/HttpAccessor", "createRequest(", used),
        Rule.intercept("org/springframework/web/client/DefaultRestClient", "methodInternal(", used),
        Rule.intercept("feign/SynchronousMethodHandler", "invoke(", used));
  }
}
