package dev.synod.driver.repair;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.CatchTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.ThrowTree;
import dev.synod.review.application.syntax.SourceType.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;

/** Makes a method transactional. */
record AddedTransaction(Method method) implements SourceRepair {

  private static final String NAME = "Transactional";
  private static final int MOST_LEVELS = 4;

  /** Returns the repairs after which every call of a method has a transaction. */
  static List<SourceRepair> around(Method method, ProjectSource source) {
    return around(method, source, Set.of());
  }

  private static List<SourceRepair> around(
      Method method, ProjectSource source, Set<Method> callees) {
    Declined.when(callees.contains(method), method.title() + " is recursive");
    Set<Method> visited = new HashSet<>(callees);
    visited.add(method);
    List<CallSite> callers =
        source.callersOf(method).stream().filter(each -> each.target().isKnown()).toList();
    List<SourceRepair> repairs = new ArrayList<>();
    // A call within the class bypasses the proxy, so its caller needs the transaction.
    for (CallSite each : callers) {
      if (each.receiver().equals("this") && !isInTemplate(each)) {
        List<SourceRepair> outer = around(each.method(), source, visited);
        boolean deferred =
            each.node().ancestors().stream()
                .anyMatch(tree ->
                    tree instanceof LambdaExpressionTree || tree instanceof MemberReferenceTree);
        Declined.when(
            each.loops().isEmpty() ? deferred : !outer.isEmpty(),
            "%s calls %s in a loop or a lambda, so the extent of a transaction is unclear"
                .formatted(each.method().title(), method.name()));
        repairs.addAll(outer);
      }
    }
    boolean covered =
        !callers.isEmpty()
            && callers.stream()
                .allMatch(each ->
                    each.receiver().equals("this")
                        || isInTemplate(each)
                        || isDeclared(each.method()));
    if (!isDeclared(method) && !method.is(Modifier.PRIVATE) && !covered) {
      repairs.add(new AddedTransaction(method));
    }
    if (!repairs.isEmpty()) {
      String outline = outline(method, source, 0);
      Declined.when(
          source.callsOut(method),
          "a transaction in " + method.title() + " would include a call of another system");
      Declined.when(
          outline.contains("U"),
          method.title()
              + " can change an entity without saving it, and a transaction would save it");
      Declined.when(
          outline.matches(".*W.*F.*"),
          method.title()
              + " throws or catches an exception after a write, which a new transaction could roll"
              + " back");
    }
    return repairs;
  }

  static boolean isDeclared(Method method) {
    return !method.is(Modifier.PRIVATE)
        && method
            .inheritedAnnotations()
            .plus(method.owner().type().annotations())
            .find(NAME)
            .filter(each -> !each.value("readOnly").equals("true"))
            .isPresent();
  }

  static boolean isInTemplate(CallSite call) {
    return CallSite.in(call.method()).stream()
        .anyMatch(each ->
            each.target().simpleName().matches("Transaction(Template|Operations)")
                && each.node().contains(call.node()));
  }

  /**
   * Returns a W for each write of a method and its callees, and an F for each failure that they
   * throw or catch. Code that counts failed attempts would lose its count in a transaction, on a
   * path that no trial may take. A U stands for a change of an entity that may not be saved.
   */
  private static String outline(Method method, ProjectSource source, int depth) {
    Node node = Node.of(method);
    Map<Integer, String> steps = new TreeMap<>();
    Stream.concat(node.find(ThrowTree.class).stream(), node.find(CatchTree.class).stream())
        .forEach(each -> steps.put(node.at(each).end(), "F"));
    for (CallSite call : CallSite.in(method)) {
      List<Method> callees = depth < MOST_LEVELS ? source.implementationsOf(call) : List.of();
      boolean writes =
          callees.isEmpty()
              && (call.name().matches("(save|insert|update|batchUpdate|delete|persist|merge).*")
                  || call.declarations().stream()
                      .anyMatch(each -> each.annotations().has("Modifying")));
      steps.put(
          call.node().end(),
          writes
              ? "W"
              : mayStayUnsaved(call)
                  ? "U"
                  : callees.stream()
                      .map(each -> outline(each, source, depth + 1))
                      .collect(Collectors.joining()));
    }
    return String.join("", steps.values());
  }

  /**
   * Returns whether a call changes an entity in a method that saves, but not always after the call.
   */
  private static boolean mayStayUnsaved(CallSite change) {
    Node node = change.node();
    if (change.receiver().equals("this")
        || !change.target().annotations().has("Entity")
        || !(node.ancestors().get(1) instanceof ExpressionStatementTree)) {
      return false;
    }
    List<Node> saves =
        CallSite.in(change.method()).stream()
            .filter(each -> each.name().startsWith("save"))
            .map(CallSite::node)
            .toList();
    List<Node> exits =
        Node.of(change.method()).find(ReturnTree.class).stream().map(node::at).toList();
    return !saves.isEmpty()
        && saves.stream()
            .noneMatch(save ->
                save.end() > node.end()
                    && node.at(save.statement().ancestors().get(1)).contains(node)
                    && exits.stream()
                        .noneMatch(each -> each.end() > node.end() && each.end() < save.end()));
  }

  @Override
  public void applyTo(Draft draft) {
    Declined.when(
        method.annotations().has(NAME)
            || method.is(Modifier.FINAL)
            || method.is(Modifier.STATIC)
            || method.tree().getReturnType() == null,
        method.title() + " cannot be given a transaction");
    boolean jakarta = method.owner().resolve(NAME).name().startsWith("jakarta.");
    String name =
        jakarta
            ? NAME
            : draft.use(method.owner(), "org.springframework.transaction.annotation." + NAME);
    String rollback =
        method.tree().getThrows().isEmpty()
            ? ""
            : "(" + (jakarta ? "rollbackOn" : "rollbackFor") + " = Exception.class)";
    Node node = Node.of(method);
    List<? extends AnnotationTree> others = method.tree().getModifiers().getAnnotations();
    if (others.isEmpty()) {
      draft.insertBefore(node, "@" + name + rollback);
    } else {
      draft.insert(
          node.file(),
          draft.remove(node.at(others.getLast())).end(),
          "@" + name + rollback + "\n" + draft.source.indentOf(node));
    }
    draft.addCost(
        method.title() + " now runs in one transaction, so an exception undoes all of its writes.");
  }
}
