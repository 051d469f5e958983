runbook: |
  # {{system}} runbook

  This design has no database to deploy. Configure its services as described in
  [services/README.md](services/README.md).

index: |
  # Services

  Each directory has the Spring Boot configuration of one service, with and without Synod's starter,
  and a README with the code that you must add.

  {{#services}}
  - [{{id}}]({{directory}}README.md)
  {{/services}}

starter: |

  # These settings need dev.synod:synod-spring-boot-starter, and the code in README.md.
  {{#serves}}
  # A queued request keeps its thread. With spare threads, no request waits unseen in Tomcat.
  server.tomcat.threads.max: {{tomcat}}
  synod.requests:
    # Beyond these, a request is rejected with status 503.
    limit: {{threads}}
    queue: {{queue}}
    # For a request that matches no route.
    deadline: {{deadline}}
  {{#called}}
    # Other services send their remaining time. Remove that header from outside requests.
    accept-deadline: true
  {{/called}}
  {{#routes}}
    endpoints:
  {{#routed}}
      {{key}}: {route: "{{route}}", deadline: {{deadline}}{{#limit}}, limit: {{limit}}{{/limit}} }
  {{/routed}}
  {{/routes}}
  {{/serves}}
  {{#calls}}

  {{#http}}
  {{> factory}}
  {{/http}}
  synod.calls:
  {{#dependencies}}
    {{key}}:
  {{#bulkhead}}
      max-concurrent-calls: {{bulkhead}}
  {{/bulkhead}}
  {{#limit}}
      # {{#shared}}For all instances together{{/shared}}{{^shared}}For each instance, because they have no store in common{{/shared}}. See README.md.
      rate-limit: {{rate}}
  {{/limit}}
  {{#own}}
      # It retries its own dependencies, so only a lost connection or a rejection is retried here.
      retry-on: own-failures
  {{/own}}
      timeout-duration: {{timeout}}
      max-attempts: {{attempts}}
      wait-duration: {{wait}}
  {{#idempotent}}
      idempotent: true
  {{/idempotent}}
  {{#keyed}}
      # A write is retried only if it has an Idempotency-Key header. See README.md.
      idempotent: false
  {{/keyed}}
      endpoints:
  {{#uses}}
        {{key}}:
  {{#route}}
          route: "{{route}}"
  {{/route}}
  {{#bulkhead}}
          max-concurrent-calls: {{bulkhead}}
  {{/bulkhead}}
  {{#shared}}
          bulkhead-of: "{{shared}}"
  {{/shared}}
          timeout-duration: {{timeout}}
          max-attempts: {{attempts}}
  {{#wait}}
          wait-duration: {{wait}}
  {{/wait}}
  {{#idempotent}}
          idempotent: true
  {{/idempotent}}
  {{#keyed}}
          # Retried only with an Idempotency-Key header. See README.md.
          idempotent: false
  {{/keyed}}
  {{/uses}}
  {{/dependencies}}
  {{/calls}}
  {{#works}}

  # The threads are those of each instance. A rate limit applies to all instances together.
  synod.tasks.queues:
  {{#queues}}
    {{.}}
  {{/queues}}
  {{#jobs}}
  {{.}}
  {{/jobs}}
  {{/works}}

queue-settings: >-
  {{#queue}}{{key}}: { concurrency: {{threads}}{{#rate}}, rate-limit: {{rate}}{{/rate}}{{#timeout}}, timeout: {{timeout}}{{/timeout}} }{{/queue}}

job-settings: >-
  {{#queue}}app.jobs.{{name}}.every: {{every}}{{/queue}}

trace-queue: >-
  {{#queue}}The task queue `{{name}}`, with its worker threads{{#rate}} and a rate limit that all instances share{{/rate}}.{{/queue}}

queue-elsewhere: >-
  {{#queue}}The starter has one task table, and the queue `{{name}}` is in another database, that of {{data}}. Use it through
  your own `TaskQueues.over(...)` on that data source, or on each if the data has several, and pass the queue's settings in code.{{/queue}}

provider-limit: >-
  {{#shared}}All instances of {{service}} together limit their attempts to call {{provider}} to `{{rate}}`, plus a burst of half a
  second's permits. The permits are in its database, so the calls are refused while that is down.{{/shared}}{{^shared}}{{service}}
  has no PostgreSQL, MySQL or MariaDB database for a shared limit, so each instance limits its attempts to call
  {{provider}} to `{{rate}}`, plus a burst of half a second's permits. More than {{instances}} instances, as during a deployment, can exceed the limit.
  To share it, set `synod.store.url` and multiply the rate by {{instances}}.{{/shared}}

factory: |
  # Apache HttpClient, which Spring Boot prefers, opens only 5 connections to a host by default.
  # In Spring Boot 3.5, the property is spring.http.client.factory.
  spring.http.clients.imperative.factory: jdk

standard: |

  # For a service without Synod's starter. Copy it as application.yaml, and see README.md.
  # These properties cannot pass deadlines on, drop expired requests, limit retries to a budget or
  # honor Retry-After. The results of --prove do not apply to them.
  {{#serves}}
  # Beyond these, Tomcat closes the connection without a response, also that of a health probe.
  # Give the probes their own management.server.port. Virtual threads disable both limits.
  server.tomcat.threads:
    max: {{threads}}
    max-queue-capacity: {{queue}}
  {{/serves}}
  {{#http}}

  {{> factory}}
  # The longest timeout, for all clients. In Spring Boot 3.5, the prefix is spring.http.client.
  spring.http.clients.connect-timeout: {{longest}}
  spring.http.clients.read-timeout: {{longest}}
  # The timeout of each call, for an HTTP service group of that name (Spring Boot 4).
  spring.http.serviceclient:
  {{#groups}}
    {{key}}: {connect-timeout: {{timeout}}, read-timeout: {{timeout}} }
  {{/groups}}
  {{/http}}
  {{#limited}}

  resilience4j.bulkhead.instances:
  {{#bulkheads}}
    {{key}}: {max-concurrent-calls: {{size}}, max-wait-duration: 0}
  {{/bulkheads}}
  {{/limited}}
  {{#rated}}

  # For each instance, so more instances than designed can exceed the limit of a provider.
  resilience4j.ratelimiter.instances:
  {{#rates}}
    {{key}}: {limit-for-period: 1, limit-refresh-period: {{micros}}us, timeout-duration: 500ms}
  {{/rates}}
  {{/rated}}
  {{#calls}}

  resilience4j.retry:
    configs:
  {{#http}}
      # A timeout of a service is not retried, because that service has made the retries. Spring
      # throws the same exception for a lost connection, so that is not retried either.
      service:
        retry-exceptions:
          - org.springframework.web.client.HttpServerErrorException$BadGateway
          - org.springframework.web.client.HttpServerErrorException$ServiceUnavailable
      provider:
        retry-exceptions: &http
          - org.springframework.web.client.ResourceAccessException
          - org.springframework.web.client.HttpClientErrorException$TooManyRequests
          - org.springframework.web.client.HttpServerErrorException$BadGateway
          - org.springframework.web.client.HttpServerErrorException$ServiceUnavailable
          - org.springframework.web.client.HttpServerErrorException$GatewayTimeout
  {{/http}}
  {{#data}}
      data:
        retry-exceptions: &data
          - org.springframework.dao.TransientDataAccessException
          - org.springframework.dao.RecoverableDataAccessException
          - org.springframework.dao.DataAccessResourceFailureException
          - org.springframework.transaction.CannotCreateTransactionException
  {{/data}}
    instances:
  {{#retries}}
      {{key}}:
        base-config: {{config}}
        max-attempts: {{attempts}}
        wait-duration: {{wait}}
        enable-randomized-wait: true
  {{/retries}}

  # In place of a retry budget. It stops all calls to a dependency that fails half of them.
  resilience4j.circuitbreaker:
    configs:
  {{#http}}
      http:
  {{> breaker}}
        record-exceptions: *http
  {{/http}}
  {{#data}}
      data:
  {{> breaker}}
        record-exceptions: *data
  {{/data}}
    instances:
  {{#breakers}}
      {{key}}: {base-config: {{config}} }
  {{/breakers}}
  {{/calls}}

breaker: |2
        failure-rate-threshold: 50
        sliding-window-type: time-based
        sliding-window-size: 10
        minimum-number-of-calls: 20
        wait-duration-in-open-state: 5s
