package dev.synod.spring.call;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;

/** The messages that a library class logs through the JDK, until this object is closed. */
record LibraryLog(Logger logger, StreamHandler handler, ByteArrayOutputStream messages)
    implements AutoCloseable {

  static LibraryLog of(Class<?> source) {
    var messages = new ByteArrayOutputStream();
    var handler = new StreamHandler(messages, new SimpleFormatter());
    Logger logger = Logger.getLogger(source.getName());
    logger.addHandler(handler);
    return new LibraryLog(logger, handler, messages);
  }

  String text() {
    handler.flush();
    return messages.toString(Charset.defaultCharset());
  }

  @Override
  public void close() {
    logger.removeHandler(handler);
  }
}
