package dev.synod.design.document;

import static org.assertj.core.api.Assertions.assertThat;

import dev.harrel.jsonschema.JsonNode;
import dev.harrel.jsonschema.JsonNodeFactory;
import dev.harrel.jsonschema.SimpleType;
import dev.harrel.jsonschema.Validator;
import dev.harrel.jsonschema.ValidatorFactory;
import dev.synod.design.architecture.DesignDocument;
import dev.synod.design.clouds.Cloud;
import dev.synod.design.clouds.Clouds;
import dev.synod.design.requirements.RequirementsReader;
import dev.synod.design.requirements.StarterFile;
import dev.synod.testing.Large;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The reader and a general validator of JSON Schema agree on what a schema allows. */
@Large
class SchemaAgreementTest {

  private static final Path EXAMPLES = Path.of("../../examples");

  @Test
  void onTheExamplesAndOnEveryBrokenFile() throws Exception {
    List<Path> files = new ArrayList<>();
    try (Stream<Path> examples = Files.list(EXAMPLES)) {
      examples
          .map(example -> example.resolve("requirements.yaml"))
          .filter(Files::exists)
          .sorted()
          .forEach(files::add);
    }
    assertThat(files).hasSizeGreaterThan(8);
    try (Stream<Path> broken = Files.list(Path.of("src/test/resources/broken"))) {
      broken.filter(file -> file.toString().endsWith(".yaml")).sorted().forEach(files::add);
    }
    int compared = 0;
    for (Path file : files) {
      YamlNode node;
      try {
        node = YamlReader.read(file.toString(), Files.readAllBytes(file));
      } catch (DocumentException e) {
        continue; // It is not YAML, so no schema is asked.
      }
      if (!file.toString().matches(".*(not-a-number|infinite).yaml")) { // JSON has no such numbers.
        assertAgreement(RequirementsReader.schema(), node, file.toString());
        compared++;
      }
    }
    assertThat(compared).isGreaterThan(30);
  }

  @Test
  void onThousandsOfDocumentsWithOnePartReplaced() throws Exception {
    byte[] shop = Files.readAllBytes(EXAMPLES.resolve("shop/requirements.yaml"));
    YamlNode document = YamlReader.read("shop", shop);
    int refused = 0;
    for (int seed = 0; seed < 500; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      YamlNode changed = replaceOne(document, random);
      if (!assertAgreement(RequirementsReader.schema(), changed, "seed " + seed)) {
        refused++;
      }
    }
    assertThat(refused).isBetween(125, 499);
  }

  @Test
  void theSchemasAreSchemas() throws Exception {
    for (Schema schema : List.of(RequirementsReader.schema(), DesignDocument.schema())) {
      // Registering validates a schema against the meta-schema of its draft.
      assertThat(register(schema)).isNotNull();
    }
  }

  /** Editors underline nothing in what people write, and what the reader refuses. */
  @Test
  void editorsAcceptWhatTheReaderAccepts() throws Exception {
    String json = EditorSchema.of(RequirementsReader.schema());
    YamlNode schema = YamlReader.read("editor.json", json.getBytes(StandardCharsets.UTF_8));
    URI uri = VALIDATOR.registerSchema(URI.create("urn:editor"), new Node(schema, ""));
    List<String> accepted = new ArrayList<>();
    for (Cloud cloud : Cloud.values()) {
      accepted.add(StarterFile.text("x.yaml", "x", Clouds.regions(cloud).subList(0, 2)));
    }
    accepted.add(Files.readString(EXAMPLES.resolve("shop/requirements.yaml")));
    accepted.add(
        """
        system: {name: shop, seed: 7}
        regions: [us-east-1, {id: here, zones: [1, 2]}]
        network: {rtt: {inline: [{from: here, to: us-east-1, avgMs: 10ms}]}}
        dataClasses:
          - {id: a, reads: {here: 5k}, writes: 300/min, never: lost, slo: {read: 1.5 s}}
          - {id: b, reads: 1, conflict: lww, staleness: 5s, storageGb: 1 TB}
        budget: $5,000
        """);
    for (String text : accepted) {
      assertThat(valid(uri, text).getErrors()).as(text).isEmpty();
    }
    for (String wrong : List.of("reads: fast", "reads: 5m", "never: sold", "raeds: 1")) {
      String text = "system: s\nregions: [us-east-1]\ndataClasses: [{id: a, %s}]";
      assertThat(valid(uri, text.formatted(wrong)).isValid()).as(wrong).isFalse();
    }
  }

  private static Validator.Result valid(URI schema, String text) throws DocumentException {
    YamlNode document = YamlReader.read("x.yaml", text.getBytes(StandardCharsets.UTF_8));
    return VALIDATOR.validate(schema, new Node(document, ""));
  }

  /** Whether both accept the document. */
  private static boolean assertAgreement(Schema schema, YamlNode node, String what) {
    boolean accepted = true;
    String message = "";
    try {
      schema.check(node);
    } catch (DocumentException e) {
      accepted = false;
      message = e.getMessage();
    }
    Validator.Result result = VALIDATOR.validate(uriOf(schema), new Node(node, ""));
    assertThat(accepted).as(what + ": " + message).isEqualTo(result.isValid());
    return accepted;
  }

  private static final Validator VALIDATOR =
      new ValidatorFactory().withJsonNodeFactory(new Factory()).createValidator();
  private static final Map<String, URI> REGISTERED = new LinkedHashMap<>();

  private static URI uriOf(Schema schema) {
    return REGISTERED.computeIfAbsent(schema.root().at().file(), name -> register(schema));
  }

  private static URI register(Schema schema) {
    return VALIDATOR.registerSchema(new Node(schema.root(), ""));
  }

  private static YamlNode replaceOne(YamlNode node, SplittableRandom random) {
    int depth = random.nextInt(7);
    return replace(node, depth, random);
  }

  private static YamlNode replace(YamlNode node, int depth, SplittableRandom random) {
    if (depth == 0) {
      return other(node.at(), random);
    }
    return switch (node) {
      case YamlNode.Mapping mapping when !mapping.entries().isEmpty() -> {
        List<String> keys = List.copyOf(mapping.entries().keySet());
        String key = keys.get(random.nextInt(keys.size()));
        LinkedHashMap<String, YamlNode.Entry> entries = new LinkedHashMap<>(mapping.entries());
        YamlNode.Entry old = mapping.entries().get(key);
        switch (depth == 1 ? random.nextInt(4) : 3) {
          case 0 -> entries.remove(key);
          case 1 -> entries.put("another", old);
          default ->
              entries.put(
                  key, new YamlNode.Entry(old.keyAt(), replace(old.value(), depth - 1, random)));
        }
        yield new YamlNode.Mapping(mapping.at(), entries);
      }
      case YamlNode.Sequence sequence when !sequence.items().isEmpty() -> {
        List<YamlNode> items = new ArrayList<>(sequence.items());
        int index = random.nextInt(items.size());
        items.set(index, replace(items.get(index), depth - 1, random));
        yield new YamlNode.Sequence(sequence.at(), items);
      }
      default -> random.nextBoolean() ? node : other(node.at(), random);
    };
  }

  private static YamlNode other(Position at, SplittableRandom random) {
    String[] texts = {"", "x", "us-east-1", "read", "a b", "lower-bound", "x".repeat(70)};
    String[] numbers = {
      "0", "-1", "1", "1.0", "0.5", "2e3", "1e12", "100000000", "9007199254740992"
    };
    return switch (random.nextInt(7)) {
      case 0, 1 ->
          new YamlNode.Scalar(at, numbers[random.nextInt(numbers.length)], YamlNode.Kind.NUMBER);
      case 2, 3 -> new YamlNode.Scalar(at, texts[random.nextInt(texts.length)], YamlNode.Kind.TEXT);
      case 4 ->
          new YamlNode.Scalar(at, random.nextBoolean() ? "true" : "false", YamlNode.Kind.TRUTH);
      case 5 -> new YamlNode.Scalar(at, "null", YamlNode.Kind.NOTHING);
      default ->
          random.nextBoolean()
              ? new YamlNode.Mapping(at, new LinkedHashMap<>())
              : new YamlNode.Sequence(at, List.of());
    };
  }

  private record Factory() implements JsonNodeFactory {
    @Override
    public JsonNode wrap(Object node) {
      return (JsonNode) node;
    }

    @Override
    public JsonNode create(String json) {
      try {
        return new Node(YamlReader.read("schema", json.getBytes(StandardCharsets.UTF_8)), "");
      } catch (DocumentException e) {
        throw new IllegalArgumentException(e);
      }
    }
  }

  /** A part as the validator wants to see it. */
  private record Node(YamlNode node, String pointer) implements JsonNode {

    @Override
    public String getJsonPointer() {
      return pointer;
    }

    @Override
    public SimpleType getNodeType() {
      return switch (node) {
        case YamlNode.Mapping mapping -> SimpleType.OBJECT;
        case YamlNode.Sequence sequence -> SimpleType.ARRAY;
        case YamlNode.Scalar scalar ->
            switch (scalar.kind()) {
              case TEXT -> SimpleType.STRING;
              case TRUTH -> SimpleType.BOOLEAN;
              case NOTHING -> SimpleType.NULL;
              case NUMBER -> isWhole(scalar.text()) ? SimpleType.INTEGER : SimpleType.NUMBER;
            };
      };
    }

    private static boolean isWhole(String text) {
      double value = NumberRule.value(text);
      return value == Math.rint(value);
    }

    @Override
    public boolean asBoolean() {
      return asString().equalsIgnoreCase("true");
    }

    @Override
    public String asString() {
      return ((YamlNode.Scalar) node).text();
    }

    @Override
    public BigInteger asInteger() {
      return asNumber().toBigInteger();
    }

    @Override
    public BigDecimal asNumber() {
      return new BigDecimal(asString());
    }

    @Override
    public List<JsonNode> asArray() {
      List<JsonNode> nodes = new ArrayList<>();
      for (YamlNode item : node.items()) {
        nodes.add(new Node(item, pointer + "/" + nodes.size()));
      }
      return nodes;
    }

    @Override
    public Map<String, JsonNode> asObject() {
      Map<String, JsonNode> nodes = new LinkedHashMap<>();
      ((YamlNode.Mapping) node)
          .entries()
          .forEach((key, entry) ->
              nodes.put(
                  key, new Node(entry.value(), pointer + "/" + JsonNode.encodeJsonPointer(key))));
      return nodes;
    }
  }
}
