package dev.synod.cli.terminal;

import java.io.Console;
import java.util.Optional;

/** A question that protects a person at a terminal from a mistake, and that scripts never see. */
public final class Confirmation {

  private final Terminal terminal;
  private final Console console;

  private Confirmation(Terminal terminal, Console console) {
    this.terminal = terminal;
    this.console = console;
  }

  /** Returns a confirmation if both standard input and standard output are a terminal. */
  public static Optional<Confirmation> at(Terminal terminal) {
    return Optional.ofNullable(terminal.isOfProcess() ? System.console() : null)
        .filter(Confirmation::isTerminal)
        .map(console -> new Confirmation(terminal, console));
  }

  /** JDK 22 to 24 return a console even if the streams are redirected. JDK 21 lacks the method. */
  private static boolean isTerminal(Console console) {
    try {
      return Boolean.TRUE.equals(Console.class.getMethod("isTerminal").invoke(console));
    } catch (ReflectiveOperationException beforeJdk22) {
      return true;
    }
  }

  /** Returns whether the user agrees. The end of the input and an interrupt mean no. */
  public boolean ask(String question, Interrupt interrupt) {
    terminal.flush();
    String answer =
        interrupt.unlessRequested(
            "confirmation", () -> console.readLine("%s [y/N] ", question), () -> {});
    return answer != null && answer.strip().matches("(?i)y|yes");
  }
}
