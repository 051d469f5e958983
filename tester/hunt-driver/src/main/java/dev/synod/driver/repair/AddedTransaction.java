package dev.synod.driver.repair;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.CatchTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.tree.Tree;
import dev.synod.review.application.syntax.SourceType.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.lang.model.element.Modifier;

/** Makes a method transactional. */
record AddedTransaction(Method method) implements SourceRepair {

  private static final String NAME = "Transactional";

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
    callers.stream()
        .filter(each -> each.receiver().equals("this") && !isInTemplate(each))
        .forEach(each -> repairs.addAll(around(each.method(), source, visited)));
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
      requireHarmlessRollback(method);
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

  /** Code that records a failed attempt would lose the record, on a path that no trial may take. */
  private static void requireHarmlessRollback(Method method) {
    Node node = Node.of(method);
    for (CallSite call : CallSite.in(method)) {
      Node statement = call.node().statement();
      boolean mayWrite =
          call.name().matches("(save|insert|update|delete).*")
              || (statement.tree().getKind() == Tree.Kind.EXPRESSION_STATEMENT
                  && call.target().source() != null);
      boolean thenThrows =
          statement.ancestors().get(1) instanceof BlockTree block
              && block.getStatements().getLast() instanceof ThrowTree;
      boolean caught =
          node.find(CatchTree.class).stream()
              .anyMatch(each -> node.at(each).statement().contains(call.node()));
      Declined.when(
          mayWrite && (thenThrows || caught),
          method.title()
              + " writes while it handles a failure, which a new transaction could roll back");
    }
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
