package dev.synod.driver.repair;

import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ImportTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import dev.synod.review.application.syntax.Annotation;
import dev.synod.review.application.syntax.SourceType.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One of the project's exception handlers, whose copy responds to a conflict in the same format.
 */
record ModelHandler(Method method) {

  private static final Pattern CONFLICT = Pattern.compile("HttpStatus\\.CONFLICT|\\b409\\b");
  private static final Pattern LOGGING = Pattern.compile("(?is)(log|logger)\\.\\w+\\(.*");

  private static final Pattern BARE_CONSTANT =
      Pattern.compile("(?<=[(,=]\\s{0,80})[A-Z][A-Z_]+(?=\\s*[,);]|\\.value\\()");

  /** A literal or a constant may be the code of the original error. */
  private static final String CONSTANT = "\"|\\b\\d|\\b[A-Z][A-Z_\\d]{2,}\\b|\\.[A-Z]\\w*[,);]";

  static final Comparator<ModelHandler> NEAREST_FIRST =
      Comparator.comparing((ModelHandler each) -> each.passedOn().matcher(each.response()).find())
          .thenComparing(each -> !CONFLICT.matcher(each.response()).find());

  /** Returns whether the response is built from nothing but a status and a message. */
  boolean isPlain() {
    if (method.arity() == 0
        || method.tree().getBody() == null
        || !takesException()
        || hasSideEffect()) {
      return false;
    }
    String name = parameter().getName().toString();
    String code = toConflict(response(), "");
    // Unlike the message, the class of a database exception reveals no SQL.
    String rest =
        code.replace(name + ".getClass()", "")
            .replaceAll("\"(CONFLICT|Conflict|409)\"|" + CONFLICT.pattern(), "");
    if (rest.matches("(?s).*(Map\\.of|\\.put|\\.setProperty)\\(.*")) {
      rest = rest.replaceAll("\"[a-z]+\",", "");
    }
    String statusMethod = status().equals("CONFLICT") ? "badRequest" : status().replace("_", "");
    return CONFLICT.matcher(code).find()
        && !Pattern.compile(
                CONSTANT
                    + "|\\b"
                    + Pattern.quote(name)
                    + "\\b|(?i)(badRequest|notFound|"
                    + statusMethod
                    + ")\\w*\\(")
            .matcher(rest)
            .find();
  }

  /** The name of a handled class need not end with Exception. */
  private boolean takesException() {
    String type = parameter().getType().toString();
    return type.endsWith("Exception") || annotation().values("value", "exception").contains(type);
  }

  private Annotation annotation() {
    return method.annotations().find("ExceptionHandler").orElseThrow();
  }

  /** Returns whether a statement changes anything but a local variable, the response or the log. */
  private boolean hasSideEffect() {
    Node body = Node.of(method).at(method.tree().getBody());
    List<String> own =
        Stream.concat(
                body.find(VariableTree.class).stream(),
                method.tree().getParameters().stream()
                    .filter(each -> each.getType().toString().endsWith("HttpServletResponse")))
            .map(each -> each.getName().toString())
            .toList();
    return body.find(ExpressionStatementTree.class).stream()
        .anyMatch(each -> !logs(each) && !own.contains(each.toString().split("[. ]", 2)[0]));
  }

  /** Adds the copy, which logs the exception if any handler of its class has a logger. */
  void addCopy(String name, String exception, String message, Draft draft) {
    Node node = Node.of(method);
    Node annotation = node.at(annotation().tree());
    Node type = node.at(parameter().getType());
    String handled = draft.use(method.owner(), exception);
    Optional<Node> first =
        method.tree().getBody().getStatements().stream().findFirst().map(node::at);
    List<Draft.Edit> edits =
        new ArrayList<>(
            List.of(
                new Draft.Edit(
                    annotation.start(),
                    annotation.end(),
                    "@ExceptionHandler(" + handled + ".class)"),
                draft.rename(method, name),
                new Draft.Edit(type.start(), type.end(), handled)));
    first.ifPresent(each -> edits.add(new Draft.Edit(each.start(), each.start(), "\0")));
    Stream.<Tree>concat(
            method.tree().getModifiers().getAnnotations().stream()
                .filter(each ->
                    !each.getAnnotationType()
                        .toString()
                        .matches(".*(ExceptionHandler|ResponseStatus|ResponseBody)")),
            method.tree().getBody().getStatements().stream().filter(ModelHandler::logs))
        .forEach(each -> edits.add(draft.remove(node.at(each))));
    String logging =
        ProjectSource.methodsOf(method.owner())
            .flatMap(each -> CallSite.in(each).stream())
            .filter(each -> logs(each.tree()) && each.name().matches("error|warn"))
            .findFirst()
            .map(each ->
                each.receiver()
                    + ".warn(\"Conflict\", "
                    + parameter().getName()
                    + ");\n"
                    + first.map(draft.source::indentOf).orElse(""))
            .orElse("");
    draft.insertAfter(
        node,
        Pattern.compile("(?<!\\.)HttpStatus(?=\\.CONFLICT)")
            .matcher(
                toConflict(withQualifiedStatus(draft.copyOf(node, edits)), '"' + message + '"'))
            .replaceAll(any -> draft.use(method.owner(), ConflictHandler.STATUS))
            .replace("\0", logging));
  }

  /** Returns the code that decides on the response. */
  private String response() {
    return Stream.<Tree>concat(
            method.annotations().find("ResponseStatus").map(Annotation::tree).stream(),
            method.tree().getBody().getStatements().stream())
        .filter(each -> !logs(each))
        .map(each -> withQualifiedStatus(each.toString()))
        .collect(Collectors.joining("\n"));
  }

  /** Puts the class before each status that the file imports statically. */
  private String withQualifiedStatus(String code) {
    List<String> imported =
        method.owner().file().unit().getImports().stream()
            .filter(ImportTree::isStatic)
            .map(each -> each.getQualifiedIdentifier().toString())
            .toList();
    List<String> wildcards = imported.stream().filter(each -> each.endsWith("*")).toList();
    return BARE_CONSTANT
        .matcher(code)
        .replaceAll(name -> {
          String source =
              imported.stream()
                  .filter(each -> each.endsWith("." + name.group()))
                  .findFirst()
                  .orElse(wildcards.size() == 1 ? wildcards.getFirst() : "");
          return source.startsWith(ConflictHandler.STATUS + ".")
                  && !method.owner().type().fields().containsKey(name.group())
              ? "HttpStatus.$0"
              : "$0";
        });
  }

  private static boolean logs(Tree code) {
    return LOGGING.matcher(code.toString()).matches();
  }

  /** Replaces the status, its name and the message in some code of the handler. */
  private String toConflict(String code, String message) {
    String exception = parameter().getName().toString();
    String type = parameter().getType().toString();
    return passedOn()
        .matcher(code)
        .replaceAll(
            type.matches("(Runtime)?Exception") ? "$1new " + type + "(" + message + ")" : "$0")
        .replaceAll("\\b" + findInResponse("\\b([45]\\d\\d)\\b").orElse("409") + "\\b", "409")
        .replace('"' + status() + '"', "\"CONFLICT\"")
        .replaceAll("\"(?=[A-Z][a-z])(?i)" + status().replace('_', ' ') + '"', "\"Conflict\"")
        .replaceAll(
            "HttpStatus\\.[A-Z_]+|\\b" + Pattern.quote(exception) + "\\.get(Http)?Status\\(\\)",
            "HttpStatus.CONFLICT")
        .replace(exception + ".getMessage()", message);
  }

  private String status() {
    return findInResponse("HttpStatus\\.([A-Z_]+)").orElse("CONFLICT");
  }

  private Optional<String> findInResponse(String pattern) {
    return Pattern.compile(pattern)
        .matcher(response())
        .results()
        .map(each -> each.group(1))
        .findFirst();
  }

  /** Matches the handler's exception as a whole argument. */
  private Pattern passedOn() {
    return Pattern.compile(
        "([(,]\\s*)" + Pattern.quote(parameter().getName().toString()) + "(?=\\s*[,)])");
  }

  private VariableTree parameter() {
    return method.tree().getParameters().getFirst();
  }
}
