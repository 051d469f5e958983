package dev.synod.review.application.syntax;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.NewArrayTree;
import com.sun.source.tree.Tree;
import dev.synod.core.effect.LibraryCall;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A use of an annotation.
 *
 * @param name the simple name
 * @param call the annotation's row in the table of library calls
 */
public record Annotation(String name, AnnotationTree tree, SourceType owner, LibraryCall call) {

  /** Returns the value of the first attribute that is present. */
  public Optional<ExpressionTree> attribute(String... names) {
    for (String wanted : names) {
      for (ExpressionTree argument : tree.getArguments()) {
        if (argument instanceof AssignmentTree named) {
          if (valueOf(named.getVariable()).equals(wanted)) {
            return Optional.of(named.getExpression());
          }
        } else if (wanted.equals("value")) {
          return Optional.of(argument);
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the elements of the first attribute that is present. */
  private List<? extends ExpressionTree> elements(String... names) {
    ExpressionTree value = attribute(names).orElse(null);
    return value instanceof NewArrayTree array
        ? array.getInitializers()
        : Stream.ofNullable(value).toList();
  }

  /** Returns the literals of an attribute, and the simple names of its constants and classes. */
  public List<String> values(String... names) {
    return elements(names).stream().map(Annotation::valueOf).toList();
  }

  /** Returns the first of the {@link #values}, or an empty string. */
  public String value(String... names) {
    return values(names).stream().findFirst().orElse("");
  }

  /** Returns whether an attribute consists of literals. */
  public boolean isLiteral(String name) {
    return elements(name).stream().allMatch(LiteralTree.class::isInstance);
  }

  /** Returns the classes that an attribute lists. */
  public Stream<JavaType> classes(String... names) {
    return elements(names).stream()
        .map(each ->
            owner.resolve(
                each instanceof MemberSelectTree select ? select.getExpression() : null,
                JavaType.UNKNOWN));
  }

  /** Returns the annotations in an attribute. */
  public Stream<Annotation> nested(String attribute) {
    return elements(attribute).stream()
        .filter(AnnotationTree.class::isInstance)
        .map(AnnotationTree.class::cast)
        .map(each -> new Annotation(valueOf(each.getAnnotationType()), each, owner, call));
  }

  private static String valueOf(Tree value) {
    return switch (value) {
      case LiteralTree literal -> String.valueOf(literal.getValue());
      case IdentifierTree name -> name.getName().toString();
      case MemberSelectTree select ->
          select.getIdentifier().contentEquals("class")
              ? valueOf(select.getExpression())
              : select.getIdentifier().toString();
      case BinaryTree sum ->
          valueOf(sum.getLeftOperand())
              + (sum.getKind() == Tree.Kind.MINUS ? "-" : "")
              + valueOf(sum.getRightOperand());
      default -> "?";
    };
  }
}
