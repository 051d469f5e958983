package dev.synod.cli.rehearse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.advisor.Advisor;
import dev.synod.deployment.BuildFiles;
import dev.synod.deployment.template.BuildFile;
import dev.synod.design.architecture.Design;
import dev.synod.design.requirements.Requirements;
import dev.synod.design.requirements.RequirementsReader;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.rehearsal.cloud.DynamodbStandIn;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import javax.tools.ToolProvider;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The compiled Java of a design on DynamoDB, and an emulator with the tables of its module. */
final class DynamodbService implements AutoCloseable {

  private final Design design;
  private final List<BuildFile> files;
  private final URLClassLoader classes;
  private final DynamodbStandIn emulator;
  private final LossyRelay relay;

  DynamodbService(Path directory, String document) throws Exception {
    this(directory, document, ".test", List.of());
  }

  /**
   * @param suffix ends the name of each table
   * @param application sources to compile with the generated ones
   */
  DynamodbService(Path directory, String document, String suffix, List<BuildFile> application)
      throws Exception {
    Requirements requirements =
        RequirementsReader.read(
            "requirements.yaml",
            document.getBytes(StandardCharsets.UTF_8),
            name -> {
              throw new IOException(name);
            });
    design = Advisor.advise(requirements, "test");
    files = new ArrayList<>(BuildFiles.of(design, requirements));
    files.addAll(application);
    classes = compile(directory);
    emulator = DynamodbStandIn.start(directory.resolve("bin"));
    relay = new LossyRelay(emulator.port());
    // Starting Python takes a second, so only DynamodbTest runs create.sh itself.
    for (JsonNode table : JsonMapper.shared().readTree(text("tables.json"))) {
      if (table.get("region").asString().equals("us-east-1")) {
        create(table, suffix);
      }
    }
    relay.drain();
  }

  private URLClassLoader compile(Path directory) throws IOException {
    Path out = directory.resolve("classes");
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "-proc:none",
                "-Xlint:all,-options,-path,-classfile",
                "-Xdoclint:all,-missing",
                "-Werror",
                "-encoding",
                "UTF-8",
                "-d",
                out.toString()));
    for (BuildFile file : files) {
      if (file.path().endsWith(".java")) {
        Path path = directory.resolve(file.path());
        Files.createDirectories(path.getParent());
        arguments.add(Files.writeString(path, file.text()).toString());
      }
    }
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    ToolProvider.getSystemJavaCompiler()
        .run(null, errors, errors, arguments.toArray(String[]::new));
    assertThat(errors.toString(StandardCharsets.UTF_8)).isEmpty();
    return new URLClassLoader(new URL[] {out.toUri().toURL()}, getClass().getClassLoader());
  }

  private void create(JsonNode table, String suffix) {
    List<AttributeDefinition> attributes = new ArrayList<>();
    List<KeySchemaElement> keys = new ArrayList<>();
    String partition = table.get("key").asString();
    attributes.add(
        AttributeDefinition.builder().attributeName(partition).attributeType("S").build());
    keys.add(KeySchemaElement.builder().attributeName(partition).keyType("HASH").build());
    if (table.hasNonNull("sort")) {
      String sort = table.get("sort").get("name").asString();
      String type = table.get("sort").get("type").asString();
      attributes.add(AttributeDefinition.builder().attributeName(sort).attributeType(type).build());
      keys.add(KeySchemaElement.builder().attributeName(sort).keyType("RANGE").build());
    }
    relay
        .client()
        .createTable(it ->
            it.tableName(table.get("name").asString() + suffix)
                .billingMode("PAY_PER_REQUEST")
                .attributeDefinitions(attributes)
                .keySchema(keys));
  }

  /** Calls the static method {@code run} of a class of the application. */
  Object run(String type) throws ReflectiveOperationException {
    return classes
        .loadClass(type)
        .getMethod("run", DynamoDbClient.class)
        .invoke(null, relay.client());
  }

  Design design() {
    return design;
  }

  LossyRelay relay() {
    return relay;
  }

  String text(String name) {
    return files.stream()
        .filter(file -> file.path().endsWith(name))
        .findFirst()
        .orElseThrow()
        .text();
  }

  /** Calls a generated method, such as {@code StockRequests.look}. */
  Object call(String name, Object... arguments) {
    String[] parts = name.split("\\.", -1);
    try {
      Class<?> type = classes.loadClass("shop." + parts[0]);
      Method method =
          Arrays.stream(type.getDeclaredMethods())
              .filter(each -> each.getName().equals(parts[1]))
              .filter(each -> each.getTypeParameters().length == 0)
              .findFirst()
              .orElseThrow();
      return method.invoke(
          type.getConstructor(DynamoDbClient.class, String.class)
              .newInstance(relay.client(), "test"),
          arguments);
    } catch (InvocationTargetException thrown) {
      throw thrown.getCause() instanceof RuntimeException cause
          ? cause
          : new IllegalStateException(thrown);
    } catch (ReflectiveOperationException missing) {
      throw new IllegalStateException(missing);
    }
  }

  /** Calls a generated method that takes a tenant and an idempotency key. */
  Object keyed(String name, String key, Object... arguments) {
    List<Object> all = new ArrayList<>(List.of("tenant", new IdempotencyKey(key)));
    all.addAll(List.of(arguments));
    return call(name, all.toArray());
  }

  /** An attribute of the item that a generated method reads; empty if there is no item. */
  String read(String name, String attribute, Object... key) {
    AttributeValue value = (AttributeValue) ((Map<?, ?>) call(name, key)).get(attribute);
    return value == null ? "" : value.n() == null ? value.s() : value.n();
  }

  /** What the policy allows in us-east-1, as in "GetItem shop.stock.test". */
  Set<String> allowed() {
    Set<String> allowed = new TreeSet<>();
    String prefix = "arn:aws:dynamodb:us-east-1:*:table/";
    for (JsonNode grant : JsonMapper.shared().readTree(text("policy.json")).get("Statement")) {
      for (JsonNode resource : grant.get("Resource")) {
        for (JsonNode action : grant.get("Action")) {
          if (resource.asString().startsWith(prefix)) {
            String table =
                resource.asString().substring(prefix.length()).replace("ENVIRONMENT", "test");
            allowed.add(action.asString().replace("dynamodb:", "") + " " + table);
          }
        }
      }
    }
    return allowed;
  }

  /** The permissions that these requests need. */
  static Set<String> needed(List<LossyRelay.Sent> requests) {
    Set<String> needed = new TreeSet<>();
    for (LossyRelay.Sent request : requests) {
      if (request.body().has("TableName")) {
        needed.add(request.operation() + " " + request.body().get("TableName").asString());
      }
      for (JsonNode item : request.body().path("TransactItems")) {
        item.forEachEntry(
            (verb, action) -> needed.add(verb + "Item " + action.get("TableName").asString()));
      }
    }
    return needed;
  }

  @Override
  public void close() throws IOException {
    relay.close();
    emulator.close();
    classes.close();
  }
}
