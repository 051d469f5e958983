package dev.synod.review.application.syntax;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.SourcePositions;
import dev.synod.engines.store.Location;

/** The syntax tree of a file. */
public record JavaFile(String path, CompilationUnitTree unit, SourcePositions positions) {

  /** Returns the line of a tree. That of a call is the line of the method's name. */
  public Location locate(Tree tree) {
    long position =
        switch (tree) {
          case MethodInvocationTree call -> positions.getEndPosition(unit, call.getMethodSelect());
          case MethodTree method when method.getReturnType() != null ->
              positions.getEndPosition(unit, method.getReturnType());
          default -> positions.getStartPosition(unit, tree);
        };
    return new Location(path, lineAt(position), "");
  }

  /** Returns the name of the package with a final dot, or nothing for the default package. */
  String prefix() {
    return unit.getPackageName() == null ? "" : unit.getPackageName() + ".";
  }

  boolean contains(Tree tree, Location line) {
    return lineAt(positions.getStartPosition(unit, tree)) <= line.line()
        && line.line() <= lineAt(positions.getEndPosition(unit, tree));
  }

  private int lineAt(long position) {
    return (int) unit.getLineMap().getLineNumber(Math.max(0, position));
  }
}
