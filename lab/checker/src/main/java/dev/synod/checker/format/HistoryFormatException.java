package dev.synod.checker.format;

/**
 * A file is not a history: where, what was found there, and what was expected. The one exception
 * that readers throw on account of a file's content, whatever the content.
 */
public final class HistoryFormatException extends RuntimeException {

  HistoryFormatException(String file, Position at, String found, String expected) {
    super(
        "%s:%d:%d: found %s, expected %s".formatted(file, at.line(), at.column(), found, expected));
  }
}
