package dev.synod.cli.mcp;

import dev.synod.cli.install.Bundle;
import dev.synod.cli.mcp.tools.ToolCalls;
import dev.synod.cli.terminal.CommandName;
import dev.synod.design.document.Resources;
import dev.synod.design.document.Suggestions;
import io.modelcontextprotocol.server.McpServerFeatures.AsyncResourceSpecification;
import io.modelcontextprotocol.server.McpServerFeatures.AsyncToolSpecification;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpSchema.CallToolRequest;
import io.modelcontextprotocol.spec.McpSchema.CallToolResult;
import io.modelcontextprotocol.spec.McpSchema.ReadResourceResult;
import io.modelcontextprotocol.spec.McpSchema.Resource;
import io.modelcontextprotocol.spec.McpSchema.TextResourceContents;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import reactor.core.publisher.Mono;

/**
 * The skills, the guides of the libraries and the reference of requirements, in Markdown. They are
 * resources, and answers of a tool, because many clients give their assistants only tools.
 */
final class Guides {

  private static final String SKILL = "/SKILL.md";
  private static final String GUIDES = "synod://guides/";

  private static final Pattern LINK =
      Pattern.compile("\\[([^\\]]+)\\]\\((?!https?:)([\\w-]*)[^)]*\\)");

  /** Guides of the documentation, each with its description. */
  private static final Map<String, String> PAGES = new LinkedHashMap<>();

  static {
    PAGES.put(
        "concurrent-updates",
        "Lost updates, check-then-act and locks: @Transactional, @Version and FOR UPDATE.");
    PAGES.put(
        "outbox-and-consumers", "Dual writes, duplicate messages, scheduled jobs and polling.");
    PAGES.put("caches-and-replicas", "Stale reads from @Cacheable, local state and read replicas.");
    PAGES.put(
        "client-defaults",
        "Hidden retries and default timeouts of HTTP, Kafka, Redis and JDBC clients, by version.");
    PAGES.put("simulation-spring", "How to write a @Simulated test of a Spring Boot service.");
    PAGES.put("simulation-calls", "HTTP stubs, Kafka, RabbitMQ, JMS and mocks in simulated tests.");
    PAGES.put("simulation-databases", "Database faults, privileges and limits of simulated tests.");
    PAGES.put("simulation-agent", "The JVM agent that simulates threads, locks and clocks.");
    PAGES.put("simulation-processes", "Crashes and pauses in simulated tests without Spring.");
    PAGES.put("simulated-tests", "Simulated tests of plain Java code; seeds, replay and coverage.");
    PAGES.put("distributed-lock", "Distributed locks and leader election in Java.");
    PAGES.put("saga", "Sagas in Java: transactions across services, with compensation.");
    PAGES.put("two-phase-commit", "Atomic transactions across databases in Java.");
    PAGES.put(
        "spring-boot", "Locks, idempotency, scheduled jobs, sagas and retries in Spring Boot.");
    PAGES.put("spring-transactions", "Sagas, locks and two-phase commit with @Transactional.");
    PAGES.put("spring-idempotency", "@Idempotent on endpoints, listeners and service methods.");
    PAGES.put("spring-tasks", "Durable background tasks that commit with your data.");
    PAGES.put("outbox", "Synod's transactional outbox for Kafka.");
    PAGES.put("spring-storage", "The starter's tables, migrations, tenants and PgBouncer.");
    PAGES.put("spring-operations", "The starter's operations page and its access control.");
    PAGES.put("replication", "Guarantees, costs and data loss of each replication protocol.");
    PAGES.put("stores", "How to configure the libraries' store on each database engine.");
    PAGES.put("production", "Privileges, connection pools and timeouts for a store in production.");
    PAGES.put("from-shedlock", "How to migrate from ShedLock and Resilience4j without downtime.");
    PAGES.put(
        "library-tests", "How the libraries are tested and how they behave during a failover.");
    PAGES.put("tasks", "Task queues: delivery, ordering, retries and dead letters.");
    PAGES.put("saga-waits", "Sagas with signals, timeouts and timers.");
    PAGES.put("saga-versions", "Changing saga data in rolling deployments, and stranded sagas.");
    PAGES.put("changing-stores", "How to move the libraries' state to another database.");
    PAGES.put("clocks", "Logical, vector and hybrid clocks.");
    PAGES.put("review", "What a review of infrastructure files reads and reports.");
    PAGES.put("running-database", "Privileges and checks for a running database.");
    PAGES.put("design", "How to write requirements and read a design.");
    PAGES.put("connections", "A design's application.yaml, connection pools and poolers.");
    PAGES.put("events", "Kafka topics in a design.");
    PAGES.put("managed-services", "A design's OpenTofu modules.");
    PAGES.put("kubernetes", "Designs for CloudNativePG.");
    PAGES.put("migration", "Cutover and rollback when moving to a design.");
    PAGES.put("rehearsal", "How to inject faults into a locally deployed design.");
    PAGES.put("rehearse-configuration", "How to measure the failover of your own configuration.");
    PAGES.put("quorums", "Load, latency and fault tolerance of quorum systems.");
    PAGES.put("proving", "What the simulations of protocols and patterns check.");
    PAGES.put("add-a-protocol", "How to simulate a protocol of your own.");
  }

  private static final String REQUIREMENTS = "requirements";
  private static final String MARKDOWN = "text/markdown";

  private record Guide(String uri, String description, String text) {}

  private final Map<String, Guide> guides = new LinkedHashMap<>();

  /**
   * Reads the guides.
   *
   * @param command the name of the command in their texts
   */
  Guides(CommandName command) {
    Map<String, String> skills = new LinkedHashMap<>();
    Bundle.ofThisProgram()
        .skills()
        .forEach((path, text) -> {
          if (path.endsWith(SKILL)) {
            skills.put(path.substring(0, path.length() - SKILL.length()), text);
          }
        });
    Predicate<String> isTopic = name -> skills.containsKey(name) || PAGES.containsKey(name);
    skills.forEach((name, skill) -> {
      String summary = skill.replace("`synod ", "`./synod ");
      // Most skills summarize the page of the same name, which has the details.
      boolean hasPage = Guides.class.getResource(path(name)) != null;
      add(
          GUIDES,
          name,
          described(skill),
          hasPage ? summary + "\n" + page(name, isTopic) : summary,
          command);
    });
    PAGES.forEach(
        (name, description) -> add(GUIDES, name, description, page(name, isTopic), command));
    String reference =
        "%s%n## Example%n%n```yaml%n%s```%n".formatted(text("requirements.md"), example());
    add(
        "synod://reference/",
        REQUIREMENTS,
        "Reference for the requirements file, with an example.",
        reference,
        command);
  }

  private void add(
      String where, String name, String description, String text, CommandName command) {
    guides.put(name, new Guide(where + name, description, command.in(text)));
  }

  List<AsyncResourceSpecification> resources() {
    return guides.entrySet().stream()
        .map(each -> resource(each.getKey(), each.getValue()))
        .toList();
  }

  private static AsyncResourceSpecification resource(String name, Guide guide) {
    Resource resource =
        Resource.builder(guide.uri(), name)
            .description(guide.description())
            .mimeType(MARKDOWN)
            .build();
    TextResourceContents contents =
        TextResourceContents.builder(guide.uri(), guide.text()).mimeType(MARKDOWN).build();
    return new AsyncResourceSpecification(
        resource,
        (exchange, request) -> Mono.just(ReadResourceResult.builder(List.of(contents)).build()));
  }

  /** The tool that answers with a guide. */
  AsyncToolSpecification tool() {
    String topics =
        guides.entrySet().stream()
            .map(each -> "%s: %s".formatted(each.getKey(), each.getValue().description()))
            .collect(Collectors.joining("\n"));
    Map<String, Object> topic =
        Map.of(
            "type", "string",
            "enum", List.copyOf(guides.keySet()),
            "description", "The guide to read.");
    Map<String, Object> input =
        Map.of(
            "type", "object", "properties", Map.of("topic", topic), "required", List.of("topic"));
    return new AsyncToolSpecification(
        McpSchema.Tool.builder("guide", input)
            .title("Read a guide")
            .description(
                "Returns a Markdown guide: when to use a technique, how to choose, Java code and"
                    + " common mistakes. Read the relevant guide before you give advice or write"
                    + " code. Topics:\n"
                    + topics)
            .annotations(ToolCalls.hints("Read a guide", true))
            .build(),
        (exchange, request) -> Mono.just(answer(request)));
  }

  private CallToolResult answer(CallToolRequest request) {
    Object topic = request.arguments() == null ? null : request.arguments().get("topic");
    Guide guide = topic == null ? null : guides.get(topic.toString());
    return guide == null
        ? CallToolResult.builder()
            .addTextContent(
                topic == null
                    ? "missing topic; expected one of " + String.join(", ", guides.keySet())
                    : Suggestions.unknown(
                        "topic", topic.toString(), List.copyOf(guides.keySet()), guides.size()))
            .isError(true)
            .build()
        : CallToolResult.builder().addTextContent(guide.text()).build();
  }

  /** The description in a skill's front matter. */
  private static String described(String skill) {
    String key = "description: ";
    return skill
        .lines()
        .filter(line -> line.startsWith(key))
        .findFirst()
        .orElseThrow()
        .substring(key.length());
  }

  /** A client has no files, so a link to another guide names its topic, and others become text. */
  private static String page(String name, Predicate<String> isTopic) {
    return LINK.matcher(text(path(name)))
        .replaceAll(link -> isTopic.test(link.group(2)) ? "$1 (guide `$2`)" : "$1");
  }

  private static String path(String page) {
    return "guides/" + page + ".md";
  }

  /** Requirements of a small shop. */
  static String example() {
    return text("example.yaml");
  }

  private static String text(String name) {
    return Resources.text(Guides.class, name);
  }
}
