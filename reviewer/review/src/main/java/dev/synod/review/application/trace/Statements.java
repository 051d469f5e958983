package dev.synod.review.application.trace;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.BreakTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.CatchTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.ContinueTree;
import com.sun.source.tree.DoWhileLoopTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.LabeledStatementTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.PatternCaseLabelTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.SwitchTree;
import com.sun.source.tree.SynchronizedTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TryTree;
import com.sun.source.tree.UnionTypeTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.tree.WhileLoopTree;
import com.sun.source.tree.YieldTree;
import dev.synod.core.effect.Action;
import dev.synod.core.effect.Trait;
import dev.synod.review.application.operation.Origin;
import dev.synod.review.application.operation.Scope;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Evaluates control flow. */
final class Statements {

  /** How a statement ends, beginning with the end that lets the most code follow. */
  enum End {
    NORMAL,
    BREAK,
    RETURN,
    THROW
  }

  private static final Pattern ANY_FAILURE =
      Pattern.compile("\\b((Runtime|DataAccess)?Exception|Throwable)\\b");

  private static final Pattern CONFLICT =
      Pattern.compile("ConstraintViolation|DataIntegrity|DuplicateKey|OptimisticLock");

  private final Interpreter interpreter;
  private final Trace trace;
  private final Frame frame;
  private final Expressions expressions;
  private final Origins guardsOfCaller;

  Statements(Interpreter interpreter, Frame frame) {
    this.interpreter = interpreter;
    this.trace = interpreter.trace;
    this.frame = frame;
    this.expressions = new Expressions(interpreter, frame);
    this.guardsOfCaller = trace.guards;
  }

  /** Evaluates the block or expression that is the body of a method or lambda. */
  Value evaluateBody(Tree body) {
    if (body instanceof ExpressionTree expression) {
      return expressions.evaluate(expression);
    }
    End end = trace.within(trace.scope, () -> execute(body));
    trace.guards = guardsOfCaller;
    if (end == End.THROW && frame.exits == 0 && !frame.exitsFromHandler) {
      return Value.UNKNOWN.withText(Value.THROWN);
    }
    return Objects.requireNonNullElse(frame.result, Value.UNKNOWN);
  }

  private End execute(@Nullable Tree statement) {
    return switch (statement) {
      case BlockTree block -> executeAll(block.getStatements());
      case VariableTree variable ->
          declare(variable, expressions.evaluate(variable.getInitializer()));
      case ExpressionStatementTree simple ->
          expressions.discard(simple.getExpression()).isThrown() ? End.THROW : End.NORMAL;
      case ReturnTree exit -> leave(exit.getExpression());
      case YieldTree exit -> leave(exit.getValue());
      case ExpressionTree armOfSwitch -> leave(armOfSwitch);
      case ContinueTree unused -> leave(null);
      case BreakTree unused -> End.BREAK;
      case ThrowTree unused -> {
        trace.asserted = trace.conditions();
        trace.exceptions++;
        yield End.THROW;
      }
      case IfTree choice -> executeIf(choice);
      case SwitchTree choice -> executeSwitch(choice.getExpression(), choice.getCases());
      case EnhancedForLoopTree loop -> {
        declare(loop.getVariable(), expressions.evaluate(loop.getExpression()).element());
        yield repeat(Scope.Kind.LOOP, loop, loop.getStatement());
      }
      case ForLoopTree loop -> {
        executeAll(loop.getInitializer());
        yield repeatWhile(loop, loop.getCondition(), loop.getStatement());
      }
      case WhileLoopTree loop -> repeatWhile(loop, loop.getCondition(), loop.getStatement());
      case DoWhileLoopTree loop -> repeatWhile(loop, loop.getCondition(), loop.getStatement());
      case TryTree attempt -> executeTry(attempt);
      case SynchronizedTree block ->
          trace.underLock(
              List.of(Trait.LOCAL),
              "synchronized",
              frame.locate(block),
              expressions.evaluate(block.getExpression()).sources(),
              () -> execute(block.getBlock()));
      case ClassTree local -> skip(local);
      case LabeledStatementTree labeled -> execute(labeled.getStatement());
      case null, default -> End.NORMAL;
    };
  }

  /** The methods of a local class are not followed, which the report must say. */
  private End skip(ClassTree local) {
    interpreter.cuts += local.getMembers().stream().anyMatch(MethodTree.class::isInstance) ? 1 : 0;
    return End.NORMAL;
  }

  private End executeAll(List<? extends Tree> statements) {
    for (Tree each : statements) {
      End end = execute(each);
      if (end != End.NORMAL) {
        return end;
      }
    }
    return End.NORMAL;
  }

  private End declare(VariableTree variable, Value value) {
    frame.variables.put(
        variable.getName().toString(), value.declaredAs(frame.resolve(variable.getType())));
    return value.isThrown() ? End.THROW : End.NORMAL;
  }

  /** A constant result, such as false, tells the caller about the conditions that led to it. */
  private End leave(@Nullable ExpressionTree expression) {
    if (expression != null) {
      Value value = expressions.evaluate(expression);
      if (value.isThrown()) {
        return End.THROW;
      }
      if (value.isConstant()) {
        value = value.from(trace.withoutOutcomes(trace.guards.minus(guardsOfCaller)));
      }
      frame.result = frame.result == null ? value : frame.result.or(value);
    }
    frame.exits++;
    return End.RETURN;
  }

  private End executeIf(IfTree choice) {
    Value condition = expressions.evaluate(choice.getCondition());
    Supplier<End> then = () -> execute(choice.getThenStatement());
    Supplier<End> otherwise = () -> execute(choice.getElseStatement());
    // A flag may change in a later pass of a loop.
    boolean inLoop = trace.scope.nearest(Scope.Kind.LOOP, Scope.Kind.METHOD).isPresent();
    return switch (inLoop && condition.isConstant() ? "?" : condition.text()) {
      case "true" -> then.get();
      case "false" -> otherwise.get();
      case Value.PRESENT -> chooseByPresence(condition, then, otherwise);
      case Value.ABSENT -> chooseByPresence(condition, otherwise, then);
      default -> choose(condition, List.of(then, otherwise));
    };
  }

  /** Marks the code that runs only if a row exists, which rules out a check for its absence. */
  private End chooseByPresence(Value condition, Supplier<End> present, Supplier<End> absent) {
    Origins found = trace.outcomes(condition, Origin::present);
    Origins missing = trace.outcomes(condition, Origin::absent);
    List<End> ofPresent = new ArrayList<>();
    Supplier<End> ifPresent =
        () -> {
          Origins asserted = trace.asserted;
          trace.guards = trace.guards.plus(found);
          End end = present.get();
          ofPresent.add(end);
          trace.guards = trace.guards.minus(found);
          trace.asserted = trace.asserted.minus(found).plus(asserted);
          return end;
        };
    Supplier<End> ifAbsent =
        () -> {
          trace.guards = ofPresent.contains(End.THROW) ? trace.guards : trace.guards.plus(missing);
          End end = absent.get();
          trace.asserted = trace.asserted.minus(missing);
          trace.guards =
              ofPresent.contains(End.RETURN) ? trace.guards : trace.guards.minus(missing);
          trace.asserted = end == End.THROW ? trace.asserted.plus(found) : trace.asserted;
          trace.guards = end == End.RETURN ? trace.guards.plus(found) : trace.guards;
          return end;
        };
    return choose(condition, List.of(ifPresent, ifAbsent));
  }

  End executeSwitch(ExpressionTree selector, List<? extends CaseTree> cases) {
    Value value = expressions.evaluate(selector);
    List<Supplier<End>> arms = new ArrayList<>(List.of(() -> End.NORMAL));
    for (CaseTree each : cases) {
      arms.add(() -> {
        for (Tree label : each.getLabels()) {
          if (label instanceof PatternCaseLabelTree pattern) {
            expressions.bind(pattern.getPattern(), value);
          }
        }
        End end =
            each.getStatements() == null
                ? execute(each.getBody())
                : executeAll(each.getStatements());
        return end == End.BREAK ? End.NORMAL : end;
      });
    }
    return choose(value, arms);
  }

  /** If all arms but one leave the block, the rest of the block belongs to that arm. */
  private End choose(Value condition, List<Supplier<End>> arms) {
    Scope outer = trace.scope;
    Scope choice = trace.open(Scope.Kind.CHOICE);
    Origins guards = trace.guards;
    int exits = frame.exits;
    trace.guards = guards.plus(condition.origins());
    List<Scope> continuing = new ArrayList<>();
    List<End> ends = new ArrayList<>();
    for (Supplier<End> arm : arms) {
      Scope branch = new Scope(choice, Scope.Kind.BRANCH, outer.name(), outer.location());
      trace.scope = branch;
      ends.add(arm.get());
      if (ends.getLast() == End.NORMAL) {
        continuing.add(trace.scope);
      } else if (ends.getLast() == End.THROW) {
        branch.set(Scope.Flag.THROWS);
      }
    }
    trace.scope = continuing.size() == 1 && frame.exits > exits ? continuing.getFirst() : outer;
    trace.guards = frame.exits > exits ? trace.guards : guards;
    return Collections.min(ends);
  }

  /** A loop is a retry if the success of a {@code try} block in it ends the loop. */
  private End repeatWhile(Tree loop, @Nullable ExpressionTree condition, StatementTree body) {
    trace.guards = trace.guards.plus(expressions.evaluate(condition).origins());
    boolean retries =
        body instanceof BlockTree block
            && block.getStatements().stream()
                .anyMatch(each ->
                    each instanceof TryTree attempt
                        && !attempt.getCatches().isEmpty()
                        && attempt.getBlock().getStatements().stream()
                            .anyMatch(
                                last -> last instanceof ReturnTree || last instanceof BreakTree));
    return repeat(retries ? Scope.Kind.RETRY : Scope.Kind.LOOP, loop, body);
  }

  private End repeat(Scope.Kind kind, Tree loop, StatementTree body) {
    trace.within(trace.open(kind, trace.scope.name(), frame.locate(loop)), () -> execute(body));
    return End.NORMAL;
  }

  private End executeTry(TryTree attempt) {
    attempt.getResources().stream().filter(VariableTree.class::isInstance).forEach(this::execute);
    Scope block = trace.open(Scope.Kind.TRY, trace.scope.name(), frame.locate(attempt));
    List<End> ends =
        new ArrayList<>(List.of(trace.within(block, () -> execute(attempt.getBlock()))));
    // Closing an executor waits for its tasks.
    if (attempt.getResources().stream()
        .anyMatch(each ->
            each instanceof VariableTree variable
                && frame
                    .variables
                    .getOrDefault(variable.getName().toString(), Value.UNKNOWN)
                    .type()
                    .simpleName()
                    .contains("Executor"))) {
      trace.effects.replaceAll(each ->
          each.is(Action.ASYNC) && each.scope().isWithin(block)
              ? each.with(List.of(Trait.AWAITED))
              : each);
    }
    ends.addAll(executeHandlers(attempt, block));
    trace.within(trace.open(Scope.Kind.FINALLY), () -> execute(attempt.getFinallyBlock()));
    return Collections.min(ends);
  }

  private List<End> executeHandlers(TryTree attempt, Scope block) {
    List<End> ends = new ArrayList<>();
    boolean handled = false;
    for (CatchTree handler : attempt.getCatches()) {
      int effects = trace.effects.size();
      int exceptions = trace.exceptions;
      Scope scope = trace.open(Scope.Kind.CATCH, block.name(), block.location());
      Frame inner = frame.nested();
      inner.variables.put(handler.getParameter().getName().toString(), Value.UNKNOWN);
      ends.add(
          trace.within(
              scope, () -> new Statements(interpreter, inner).execute(handler.getBlock())));
      if (inner.result != null) {
        frame.result = frame.result == null ? inner.result : inner.result.or(frame.result);
      }
      frame.exitsFromHandler |= inner.exits > 0;
      boolean rethrows = ends.getLast() == End.THROW && inner.exits == 0;
      if (rethrows) {
        scope.set(Scope.Flag.THROWS);
      }
      if (catches(handler, CONFLICT)) {
        block.set(Scope.Flag.CATCHES_CONFLICT);
        if (!rethrows) {
          block.set(Scope.Flag.RECOVERS_FROM_CONFLICT);
        }
      }
      if (!rethrows
          && trace.effects.stream().skip(effects).anyMatch(each -> each.is(Action.READ))
          && catches(handler, ANY_FAILURE)) {
        block.set(Scope.Flag.CATCHES_CONFLICT);
      }
      handled |=
          trace.exceptions > exceptions
              || inner.result != null
              || trace.effects.stream()
                  .skip(effects)
                  .anyMatch(each -> !each.is(Action.ACKNOWLEDGE));
      if (!handled && catches(handler, ANY_FAILURE)) {
        block.set(Scope.Flag.SWALLOWS);
      }
    }
    return ends;
  }

  private boolean catches(CatchTree handler, Pattern names) {
    Tree type = handler.getParameter().getType();
    return (type instanceof UnionTypeTree union ? union.getTypeAlternatives() : List.of(type))
        .stream().anyMatch(each -> names.matcher(frame.resolve(each).simpleName()).find());
  }
}
