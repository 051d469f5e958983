package dev.synod.checker.format;

import dev.synod.checker.isolation.TransactionHistory;
import dev.synod.checker.specification.Specification;
import dev.synod.core.history.History;
import dev.synod.core.history.Value;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A history that can be read several times. Where its clients wrote numbers and read them as text,
 * as from Redis, or the other way round, the results are taken for what was written. {@link
 * #remarks} tells of this, and of what was skipped.
 */
public final class HistorySource {

  /** Opens the content. */
  public interface Content {
    InputStream open() throws IOException;
  }

  private final String name;
  private final HistoryReader reader;
  private final Content content;
  private Remarks remarks = new Remarks();

  /**
   * A source.
   *
   * @param name the name in errors
   * @param options what to assume where a format leaves something open
   */
  public HistorySource(String name, ReadOptions options, Content content) {
    this.name = name;
    this.reader = new HistoryReader(options);
    this.content = content;
  }

  /**
   * Reads the calls.
   *
   * @param type the data type of the operations; null for any
   * @throws HistoryFormatException if the content is not a history, or has an operation that the
   *     type does not have
   * @throws IOException if the content cannot be read
   */
  public History read(@Nullable Specification<?> type) throws IOException {
    CallSink sink = new CallSink(type);
    ResultTypes types = new ResultTypes(sink);
    readInto(types);
    if (types.differ()) {
      sink = new CallSink(type);
      readInto(types.converting(sink));
    }
    types.explain(remarks);
    return sink.history();
  }

  /**
   * Reads transactions; an operation outside of transactions is one by itself.
   *
   * @param initial the value of registers before the first write; null for those that were read and
   *     that nobody wrote
   * @throws HistoryFormatException as {@link HistoryReader#readTransactions(String, InputStream)}
   * @throws IOException if the content cannot be read
   */
  public TransactionHistory readTransactions(@Nullable Value initial) throws IOException {
    try (InputStream in = content.open()) {
      TransactionHistory usual =
          ElleLines.read(PlainText.of(name, in), TransactionSink.builder(initial));
      if (usual != null) {
        remarks = new Remarks();
        return usual;
      }
    }
    TransactionSink sink = new TransactionSink(name, initial);
    ResultTypes types = new ResultTypes(sink);
    readInto(types);
    if (types.differ()) {
      sink = new TransactionSink(name, initial);
      readInto(types.converting(sink));
    }
    types.explain(remarks);
    return sink.history();
  }

  /**
   * Reads the first calls.
   *
   * @throws IOException if the content cannot be read
   */
  public History readBeginning() throws IOException {
    try (InputStream in = content.open()) {
      return reader.readBeginning(name, in);
    }
  }

  private void readInto(Sink sink) throws IOException {
    remarks = new Remarks();
    try (InputStream in = content.open()) {
      reader.readInto(sink, name, in, remarks);
    }
  }

  /** What was skipped or assumed when the content was read last, in sentences. */
  public List<String> remarks() {
    return remarks.all();
  }
}
