package dev.synod.deployment;

import de.bwaldvogel.mongo.backend.memory.MemoryBackend;
import de.bwaldvogel.mongo.bson.Document;
import de.bwaldvogel.mongo.wire.message.MongoMessage;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.mozilla.javascript.BaseFunction;
import org.mozilla.javascript.Context;
import org.mozilla.javascript.JavaScriptException;
import org.mozilla.javascript.NativeArray;
import org.mozilla.javascript.NativeObject;
import org.mozilla.javascript.Scriptable;
import org.mozilla.javascript.ScriptableObject;

/**
 * Runs the scripts for MongoDB's shell against an imitation of MongoDB in memory. It has one
 * client, so that a transaction can be undone by putting all documents back.
 */
final class MongodbShell {

  private final MemoryBackend server = new MemoryBackend();
  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final Map<String, List<Document>> before = new LinkedHashMap<>();
  private final Scriptable scope;

  /** A script ended with an error. */
  static final class Refused extends RuntimeException {

    private static final long serialVersionUID = 1;

    Refused(JavaScriptException cause) {
      super(cause.details(), cause);
    }
  }

  MongodbShell() {
    try (Context context = context();
        InputStream shell = MongodbShell.class.getResourceAsStream("mongosh.js")) {
      scope = context.initStandardObjects();
      define("run", arguments -> script(context(), answer(document(arguments[0]))));
      define("begin", arguments -> begin());
      define("abort", arguments -> abort());
      context.evaluateString(
          scope, new String(shell.readAllBytes(), StandardCharsets.UTF_8), "mongosh.js", 1, null);
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  /** A function of the shell that is written in Java. */
  private interface Native {
    Object call(Object[] arguments);
  }

  private void define(String name, Native function) {
    ScriptableObject.putProperty(
        scope,
        name,
        new BaseFunction() {
          @Override
          public Object call(
              Context context, Scriptable scope, Scriptable self, Object[] arguments) {
            return function.call(arguments);
          }
        });
  }

  private static Context context() {
    Context context = Context.enter();
    context.setLanguageVersion(Context.VERSION_ES6);
    return context;
  }

  /** Gives the value of the last expression as text. */
  String run(String script) {
    try (Context context = context()) {
      return Context.toString(context.evaluateString(scope, script, "script", 1, null));
    } catch (JavaScriptException refused) {
      throw new Refused(refused);
    }
  }

  private Document answer(Document command) {
    command.put("$db", "shop");
    return server.handleMessage(new MongoMessage(channel, null, command));
  }

  private Object begin() {
    before.clear();
    for (Document each : batch(new Document("listCollections", 1))) {
      String name = (String) each.get("name");
      before.put(
          name, batch(new Document("find", name)).stream().map(Document::cloneDeeply).toList());
    }
    return "";
  }

  private Object abort() {
    before.forEach((name, documents) -> {
      Document all = new Document("q", new Document()).append("limit", 0);
      answer(new Document("delete", name).append("deletes", List.of(all)));
      answer(new Document("insert", name).append("documents", documents));
    });
    return "";
  }

  // Documents have no types.
  @SuppressWarnings("unchecked")
  private List<Document> batch(Document command) {
    return (List<Document>) ((Document) answer(command).get("cursor")).get("firstBatch");
  }

  private static Document document(Object script) {
    Document document = new Document();
    for (Object key : ((NativeObject) script).getIds()) {
      document.put(key.toString(), value(((NativeObject) script).get(key)));
    }
    return document;
  }

  private static Object value(Object script) {
    return switch (script) {
      case NativeObject object -> document(object);
      case NativeArray array -> {
        List<Object> values = new ArrayList<>();
        for (Object each : array) {
          values.add(value(each));
        }
        yield values;
      }
      case Scriptable date when date.getClassName().equals("Date") ->
          ((Date) Context.jsToJava(date, Date.class)).toInstant();
      case Double number when number == number.intValue() -> number.intValue();
      case CharSequence text -> text.toString();
      default -> script;
    };
  }

  private Object script(Context context, Object value) {
    return switch (value) {
      case Document document -> {
        Scriptable object = context.newObject(scope);
        document.forEach((key, each) ->
            ScriptableObject.putProperty(object, key, each == null ? null : script(context, each)));
        yield object;
      }
      case List<?> list ->
          context.newArray(scope, list.stream().map(each -> script(context, each)).toArray());
      default -> Context.javaToJS(value, scope);
    };
  }
}
