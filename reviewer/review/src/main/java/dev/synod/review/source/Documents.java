package dev.synod.review.source;

import dev.synod.design.document.DocumentException;
import dev.synod.design.document.Position;
import dev.synod.design.document.TextDecoder;
import dev.synod.engines.store.Location;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Parses YAML as deployment tools accept it: with several documents, anchors and merge keys, and
 * with the last of two equal keys in effect. Errors never quote the file, which may hold secrets.
 */
public final class Documents {

  /** The entry of a mapping that lists its keys with Compose's tags !reset and !override. */
  public static final String REPLACED_KEYS = "!override";

  public static final String EXCEEDS_HEAP =
      "the file is too large for the heap; exclude it, or raise the limit, as with"
          + " SYNOD_JAVA_OPTIONS=-Xmx4g";

  static final int MAXIMUM_BYTES = 64 << 20;
  private static final int MAXIMUM_DEPTH = 200;
  private static final long MAXIMUM_VALUES = 5_000_000;
  private static final String NO_BREAK_SPACE =
      "the line has a no-break space; replace it with a space";
  private static final Pattern INTRINSIC =
      Pattern.compile(
          "!(Ref|Condition|Rain::\\w+)|!(And|Base64|Cidr|Equals|FindInMap|GetAZs|GetAtt|If"
              + "|GetStackOutput|ImportValue|Join|Length|Not|Or|Select|Split|Sub|ToJsonString"
              + "|Transform)");
  private static final Pattern NULL = Pattern.compile("~|null|Null|NULL|");

  /** A value with an anchor, and the number of values that each alias of it stands for. */
  private record Anchored(Node node, long values) {}

  private final String file;
  private final Iterator<Event> events;
  private final Map<String, Anchored> anchors = new HashMap<>();
  private final ValueBudget budget;
  private long values;
  private long valuesWithoutAliases;

  private Documents(String file, Iterator<Event> events, ValueBudget budget) {
    this.budget = budget;
    this.file = file;
    this.events = events;
  }

  /** Reads a text file of up to 64 MB. */
  public static String text(Path file) throws DocumentException {
    Position position = Position.of(file.toString());
    try {
      if (Files.size(file) > MAXIMUM_BYTES) {
        throw new DocumentException(position, "the file exceeds the limit of 64 MB; split it");
      }
      byte[] bytes = Files.readAllBytes(file);
      try {
        return TextDecoder.decode(file.toString(), bytes);
      } catch (DocumentException invalid) {
        if (!file.toString().endsWith(".properties")) {
          throw invalid;
        }
        return new String(bytes, StandardCharsets.ISO_8859_1);
      }
    } catch (IOException unreadable) {
      throw DocumentException.unreadable(position, unreadable);
    } catch (OutOfMemoryError tooLarge) {
      throw new DocumentException(position, EXCEEDS_HEAP);
    }
  }

  /** Reads a file that may have a legacy encoding. The text of an unreadable file is empty. */
  public static String lenientText(Path file) {
    if (!Files.isRegularFile(file)) {
      return "";
    }
    try {
      return text(file);
    } catch (DocumentException notUnicode) {
      try {
        return Files.size(file) > MAXIMUM_BYTES
            ? ""
            : Files.readString(file, StandardCharsets.ISO_8859_1);
      } catch (IOException | OutOfMemoryError unreadable) {
        return "";
      }
    }
  }

  /** Returns the documents of a file that are not empty. */
  public static List<Node> parse(String file, String text) throws DocumentException {
    return parse(file, text, ValueBudget.ofHeap());
  }

  static List<Node> parse(String file, String text, ValueBudget budget) throws DocumentException {
    LoadSettings settings = LoadSettings.builder().setCodePointLimit(Integer.MAX_VALUE).build();
    // JSON may be indented with tabs, and concatenated files keep their byte-order marks.
    String yaml =
        (text.stripLeading().startsWith("{") ? text.replace('\t', ' ') : text)
            .replace("\uFEFF", "");
    try {
      return new Documents(file, new Parse(settings).parseString(yaml).iterator(), budget).all();
    } catch (MarkedYamlEngineException invalid) {
      throw explain(file, yaml, invalid);
    } catch (YamlEngineException invalid) {
      throw new DocumentException(
          Position.of(file), "invalid YAML; the file has control characters");
    }
  }

  /** The parser notices pasted characters only on a later line, if at all. */
  private static DocumentException explain(
      String file, String yaml, MarkedYamlEngineException invalid) {
    Position at = position(file, invalid.getProblemMark().or(invalid::getContextMark));
    if (invalid.getProblem().contains("(TAB)")) {
      return new DocumentException(at, "YAML does not allow tabs for indentation; use spaces");
    }
    List<String> lines = yaml.lines().limit(at.line()).toList();
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).startsWith("```")) {
        return new DocumentException(
            new Position(file, i + 1, 1), "the line is a Markdown code fence; remove it");
      }
      if (lines.get(i).contains(":\u00a0")) {
        return new DocumentException(new Position(file, i + 1, 1), NO_BREAK_SPACE);
      }
    }
    return new DocumentException(at, "invalid YAML; check the indentation, quotes and brackets");
  }

  private List<Node> all() throws DocumentException {
    List<Node> documents = new ArrayList<>();
    while (events.hasNext()) {
      if (events.next().getEventId() == Event.ID.DocumentStart) {
        Event first = events.next();
        documents.add(node(first, location(first), 0));
      }
    }
    budget.spend(valuesWithoutAliases);
    return documents.stream().filter(Node::isPresent).toList();
  }

  private Node node(Event event, Location at, int depth) throws DocumentException {
    if (depth > MAXIMUM_DEPTH || values > MAXIMUM_VALUES) {
      throw invalid(event, "the file exceeds the limit of 200 levels or 5 million values");
    }
    if (event instanceof AliasEvent alias) {
      Anchored target = anchors.get(alias.getAlias().getValue());
      if (target == null) {
        throw invalid(event, "the alias has no anchor; quote a value that starts with *");
      }
      values += target.values();
      return target.node();
    }
    if (!budget.allows(++valuesWithoutAliases)) {
      throw new DocumentException(Position.of(file), EXCEEDS_HEAP);
    }
    long before = values++;
    Node plain;
    if (event instanceof ScalarEvent scalar) {
      // Manifests repeat few words, whose copies would take most of the memory of a large file.
      boolean absent = scalar.isPlain() && NULL.matcher(scalar.getValue()).matches();
      plain = absent ? new Node.Absent(at) : new Node.Scalar(at, scalar.getValue().intern());
    } else {
      plain =
          event.getEventId() == Event.ID.SequenceStart ? sequence(at, depth) : mapping(at, depth);
    }
    Node node =
        intrinsic(event).<Node>map(name -> new Node.Mapping(at, Map.of(name, plain))).orElse(plain);
    ((NodeEvent) event)
        .getAnchor()
        .ifPresent(anchor -> anchors.put(anchor.getValue(), new Anchored(node, values - before)));
    return node;
  }

  private Node sequence(Location at, int depth) throws DocumentException {
    List<Node> items = new ArrayList<>();
    for (Event item = events.next();
        item.getEventId() != Event.ID.SequenceEnd;
        item = events.next()) {
      items.add(node(item, location(item), depth + 1));
    }
    return new Node.Sequence(at, List.copyOf(items));
  }

  private Node mapping(Location at, int depth) throws DocumentException {
    Map<String, Node> entries = new LinkedHashMap<>();
    List<Node> replaced = new ArrayList<>();
    for (Event event = events.next();
        event.getEventId() != Event.ID.MappingEnd;
        event = events.next()) {
      Node key = node(event, location(event), depth + 1);
      // A placeholder such as {{ name }} is valid YAML: a mapping whose key is a mapping.
      if (key instanceof Node.Mapping) {
        throw invalid(event, "a key must be a string");
      }
      if (key.text().indexOf('\u00a0') >= 0) {
        throw invalid(event, NO_BREAK_SPACE);
      }
      Event start = events.next();
      Node value = node(start, location(event), depth + 1);
      if (tag(start).filter(tag -> tag.matches("!reset|!override")).isPresent()) {
        replaced.add(key);
        entries.put(REPLACED_KEYS, new Node.Sequence(at, Collections.unmodifiableList(replaced)));
      }
      if (key.text().equals("<<")) {
        for (Node merged : value instanceof Node.Sequence ? value.items() : List.of(value)) {
          merged.entries().forEach(entries::putIfAbsent);
        }
      } else {
        entries.put(key.text(), value);
      }
    }
    return new Node.Mapping(at, SmallMap.compact(entries));
  }

  /** Returns the key for which a short form of CloudFormation stands, such as Fn::If for !If. */
  private static Optional<String> intrinsic(Event event) {
    return tag(event)
        .map(INTRINSIC::matcher)
        .filter(Matcher::matches)
        .map(match -> match.group(1) == null ? "Fn::" + match.group(2) : match.group(1));
  }

  private static Optional<String> tag(Event event) {
    return switch (event) {
      case ScalarEvent scalar -> scalar.getTag();
      case CollectionStartEvent collection -> collection.getTag();
      default -> Optional.empty();
    };
  }

  private Location location(Event event) {
    return new Location(file, position(file, event.getStartMark()).line(), "");
  }

  private DocumentException invalid(Event event, String message) {
    return new DocumentException(position(file, event.getStartMark()), message);
  }

  private static Position position(String file, Optional<Mark> mark) {
    return mark.map(at -> new Position(file, at.getLine() + 1, at.getColumn() + 1))
        .orElse(Position.of(file));
  }
}
