package dev.synod.cli.terminal;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/** Questions to the user of a terminal. */
public final class Questions {

  private final Terminal terminal;
  private final BufferedReader answers;

  public Questions(Terminal terminal, Interrupt interrupt) {
    this.terminal = terminal;
    this.answers =
        new BufferedReader(
            new InputStreamReader(
                new InterruptibleInput(System.in, interrupt), StandardCharsets.UTF_8));
  }

  /** Asks until the answer is valid. An empty answer and the end of the input mean the default. */
  public <T> T ask(String question, String usual, Function<String, T> meaning) throws IOException {
    while (true) {
      terminal.ask("%s [%s] ".formatted(question, usual));
      String line = answers.readLine();
      try {
        return meaning.apply(line == null || line.isBlank() ? usual : line.strip());
      } catch (BadInputException wrong) {
        terminal.error(String.valueOf(wrong.getMessage()).replaceFirst("^--[a-z]+: ", ""));
      }
    }
  }
}
