package dev.synod.driver.repair;

import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import dev.synod.review.application.syntax.JavaType;
import dev.synod.review.application.syntax.SourceType;
import dev.synod.review.application.syntax.SourceType.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An exception handler that turns a lost conflict into status 409. */
enum ConflictHandler {
  CONCURRENT_CHANGE(
      "ConcurrencyFailure",
      "Another request changed the same data. Try again.",
      "a deadlock or a lock timeout"),
  VIOLATED_CONSTRAINT(
      "DataIntegrityViolation",
      "The request conflicts with existing data.",
      "the violation of any other constraint"),
  DUPLICATE_KEY(
      "DuplicateKey",
      "The request conflicts with existing data.",
      "the violation of any other unique key");

  private static final String WEB = "org.springframework.web.bind.annotation.";
  private static final String STATUS = "org.springframework.http.HttpStatus";
  private static final String PROBLEM = "org.springframework.http.ProblemDetail";
  private static final Pattern CONFLICT = Pattern.compile("HttpStatus\\.CONFLICT|\\b409\\b");
  private static final Pattern STATUS_CODE = Pattern.compile("\\b[45]\\d\\d\\b");

  private final String failure;
  private final String message;
  private final String others;

  ConflictHandler(String failure, String message, String others) {
    this.failure = failure;
    this.message = message;
    this.others = others;
  }

  private String exception() {
    return "org.springframework.dao." + failure + "Exception";
  }

  /** The handler goes beside that of all exceptions, which would otherwise take precedence. */
  void addTo(Draft draft) {
    List<Method> handlers =
        draft
            .source
            .methods()
            .filter(each ->
                each.annotations().has("ExceptionHandler")
                    && (each.owner().annotations().has("RestControllerAdvice")
                        || each.owner().annotations().has("ControllerAdvice")))
            .toList();
    if (handlers.stream().anyMatch(each -> handles(each, failure + "Exception"))) {
      return;
    }
    draft.addCost("The new handler also responds with status 409 to " + others + ".");
    Method general =
        handlers.stream()
            .min(
                Comparator.comparing(
                    each -> !handles(each, "Exception|RuntimeException|Throwable")))
            .orElse(null);
    if (general == null) {
      addClass(draft);
      return;
    }
    SourceType advice = general.owner();
    handlers.stream()
        .filter(each -> each.owner().equals(advice) && isPlain(each))
        .min(
            Comparator.comparing(
                    (Method each) -> passedOn(each).matcher(each.tree().toString()).find())
                .thenComparing(each -> !CONFLICT.matcher(each.tree().toString()).find()))
        .ifPresentOrElse(
            model -> draft.insertAfter(Node.of(model), copyOf(model, draft)),
            () -> {
              Declined.when(
                  handlers.stream()
                      .noneMatch(each -> each.tree().toString().contains("ProblemDetail")),
                  "a conflict needs a response in the error format of "
                      + advice.title()
                      + ", whose handlers do more than pass on a status and a message");
              draft.addMember(advice, method(type -> draft.use(advice, type)));
            });
  }

  private static boolean handles(Method handler, String names) {
    return Stream.concat(
            handler
                .annotations()
                .find("ExceptionHandler")
                .orElseThrow()
                .values("value", "exception")
                .stream(),
            handler.tree().getParameters().stream().map(each -> each.getType().toString()))
        .anyMatch(each -> each.matches(names));
  }

  /**
   * Returns whether a handler builds the project's error response from nothing but a status and a
   * message.
   */
  private static boolean isPlain(Method handler) {
    if (handler.arity() == 0
        || !handler.tree().getParameters().getFirst().getType().toString().endsWith("Exception")) {
      return false;
    }
    String name = handler.tree().getParameters().getFirst().getName().toString();
    // Unlike the message, the class of a database exception reveals no SQL.
    String rest =
        toConflict(handler.tree().getBody().toString(), handler, "")
            .replace(name + ".getClass()", "")
            .replaceAll("\"(CONFLICT|Conflict|409)\"|\"[a-z]+\",|" + CONFLICT.pattern(), "");
    return CONFLICT.matcher(toConflict(handler.tree().toString(), handler, "")).find()
        && !Pattern.compile(
                "\"|\\b(\\d+|[A-Z_]{3,}|badRequest|notFound|" + Pattern.quote(name) + ")\\b")
            .matcher(rest)
            .find();
  }

  private String copyOf(Method model, Draft draft) {
    VariableTree parameter = model.tree().getParameters().getFirst();
    Node annotation =
        Node.of(model).at(model.annotations().find("ExceptionHandler").orElseThrow().tree());
    Node type = annotation.at(parameter.getType());
    String name = draft.use(model.owner(), exception());
    List<Draft.Edit> edits =
        new ArrayList<>(
            List.of(
                new Draft.Edit(
                    annotation.start(), annotation.end(), "@ExceptionHandler(" + name + ".class)"),
                draft.rename(model, "handle" + failure),
                new Draft.Edit(type.start(), type.end(), name)));
    model.tree().getModifiers().getAnnotations().stream()
        .filter(each ->
            !each.getAnnotationType()
                .toString()
                .matches(".*(ExceptionHandler|ResponseStatus|ResponseBody)"))
        .forEach(each -> edits.add(draft.remove(type.at(each))));
    return Pattern.compile("(?<!\\.)HttpStatus(?=\\.CONFLICT)")
        .matcher(toConflict(draft.copyOf(Node.of(model), edits), model, '"' + message + '"'))
        .replaceAll(any -> draft.use(model.owner(), STATUS));
  }

  /** Replaces the status, its name and the message in the code of a handler. */
  private static String toConflict(String code, Method handler, String message) {
    String exception = handler.tree().getParameters().getFirst().getName().toString();
    String status =
        Pattern.compile("HttpStatus\\.([A-Z_]+)")
            .matcher(code)
            .results()
            .map(each -> each.group(1))
            .findFirst()
            .orElse("CONFLICT");
    String number =
        STATUS_CODE
            .matcher(handler.tree().getBody().toString())
            .results()
            .map(MatchResult::group)
            .findFirst()
            .orElse("409");
    Tree type = handler.tree().getParameters().getFirst().getType();
    return passedOn(handler)
        .matcher(code)
        .replaceAll(
            takesMessage(handler.owner().resolve(type.toString()))
                ? "$1new " + type + "(" + message + ")"
                : "$0")
        .replaceAll("\\b" + number + "\\b", "409")
        .replace('"' + status + '"', "\"CONFLICT\"")
        .replaceAll("\"(?=[A-Z][a-z])(?i)" + status.replace('_', ' ') + '"', "\"Conflict\"")
        .replaceAll(
            "HttpStatus\\.[A-Z_]+|\\b" + Pattern.quote(exception) + "\\.get(Http)?Status\\(\\)",
            "HttpStatus.CONFLICT")
        .replace(exception + ".getMessage()", message);
  }

  /** Matches the handler's exception as a whole argument. */
  private static Pattern passedOn(Method handler) {
    String name = handler.tree().getParameters().getFirst().getName().toString();
    return Pattern.compile("([(,]\\s*)" + Pattern.quote(name) + "(?=\\s*[,)])");
  }

  /**
   * Returns whether an exception can be created from a message, and adds nothing to the message.
   */
  private static boolean takesMessage(JavaType exception) {
    return exception.simpleName().matches("(Runtime)?Exception")
        || exception.methods("<init>").stream()
            .anyMatch(each ->
                each.owner().equals(exception.source())
                    && each.tree()
                        .toString()
                        .matches("(?s).*\\((final )?String (\\w+)\\) \\{\\s*super\\(\\2\\);\\s*}"));
  }

  private String method(UnaryOperator<String> use) {
    return ("@%s(%s.class)\npublic %s handle%s() {\n"
            + "\freturn %3$s.forStatusAndDetail(\n\f\f\f%5$s.CONFLICT, \"%6$s\");\n}")
        .formatted(
            use.apply(WEB + "ExceptionHandler"),
            use.apply(exception()),
            use.apply(PROBLEM),
            failure,
            use.apply(STATUS),
            message);
  }

  private void addClass(Draft draft) {
    List<SourceType> applications =
        draft
            .source
            .types()
            .filter(each -> each.annotations().has("SpringBootApplication"))
            .toList();
    SourceType controller =
        draft
            .source
            .types()
            .filter(each -> each.annotations().has("RestController"))
            .findFirst()
            .orElseThrow(() ->
                new Declined(
                    "the project has no REST controller that could respond to a conflict"));
    Declined.when(
        applications.size() != 1,
        "the build has no single application that could handle a conflict");
    String name = failure + "Handler";
    String imports =
        Stream.of(
                exception(),
                STATUS,
                PROBLEM,
                WEB + "ExceptionHandler",
                WEB + "RestControllerAdvice")
            .map(each -> "import " + each + ";\n")
            .collect(Collectors.joining());
    String body = method(type -> type.substring(type.lastIndexOf('.') + 1)).replace("\n", "\n\f");
    draft.create(
        Node.of(applications.getFirst()).file().resolveSibling(name + ".java"),
        "package %s;\n\n%s\n@RestControllerAdvice\nclass %s {\n\n\f%s\n}\n"
            .formatted(applications.getFirst().file().unit().getPackageName(), imports, name, body),
        Node.of(controller).file());
  }
}
