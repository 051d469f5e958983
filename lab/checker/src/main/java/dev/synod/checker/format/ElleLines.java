package dev.synod.checker.format;

import dev.synod.checker.isolation.TransactionHistory;
import dev.synod.checker.isolation.TransactionHistoryBuilder;
import dev.synod.checker.isolation.UnfitOperationException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads transactions as Jepsen writes them for Elle, an op map in each line, three times as fast as
 * {@link JepsenReader}. It gives up at anything else and at each mistake, and that reader then
 * begins again. Where both give a history, it is the same.
 */
final class ElleLines {

  /** A line that fits has fewer values than an event may have. */
  private static final int BUFFER_BYTES = 1 << 18;

  private final TransactionHistoryBuilder builder;
  private final ElleLine line = new ElleLine();
  private final Map<Long, Integer> keys = new HashMap<>();

  /** By process, in the order of invocation. */
  private final Map<Integer, Invocation> open = new LinkedHashMap<>();

  /** The processes whose last outcome is unknown. */
  private final Set<Integer> lost = new HashSet<>();

  private long events;

  /** As {@link ElleLine#operations}. */
  @SuppressWarnings("ArrayRecordComponent") // never compared, and never changed
  private record Invocation(long instant, long[] operations) {}

  private ElleLines(TransactionHistoryBuilder builder) {
    this.builder = builder;
  }

  /** Whether this reader can read the whole lines among the first bytes of a content. */
  static boolean begins(byte[] start) throws IOException {
    int end = start.length;
    while (start.length == HistoryFormat.BYTES && end > 0 && start[end - 1] != '\n') {
      end--;
    }
    InputStream lines = new ByteArrayInputStream(start, 0, end);
    return read(lines, OutputStream.nullOutputStream(), TransactionHistory.builder()) != null;
  }

  /**
   * The history; null if the content has another form, or a mistake.
   *
   * @param copy gets all bytes that were taken from the stream
   */
  static @Nullable TransactionHistory read(
      InputStream in, OutputStream copy, TransactionHistoryBuilder builder) throws IOException {
    try {
      return new ElleLines(builder).readLines(in, copy) ? builder.build() : null;
    } catch (UnfitOperationException explainedByTheOtherReader) {
      return null;
    }
  }

  private boolean readLines(InputStream in, OutputStream copy) throws IOException {
    byte[] buffer = new byte[BUFFER_BYTES];
    int kept = 0;
    for (int read; (read = in.readNBytes(buffer, kept, buffer.length - kept)) > 0; ) {
      copy.write(buffer, kept, read);
      int limit = kept + read;
      int start = 0;
      for (int end = lineFeed(buffer, 0, limit);
          end < limit;
          end = lineFeed(buffer, start, limit)) {
        if (!add(buffer, start, end)) {
          return false;
        }
        start = end + 1;
      }
      kept = limit - start;
      System.arraycopy(buffer, start, buffer, 0, kept);
    }
    if (kept > 0 && (kept == buffer.length || !addLast(buffer, kept))) {
      return false;
    }
    open.forEach((process, invocation) -> begin(process, invocation).indeterminate());
    return events > 0 && events < Limits.OPERATIONS;
  }

  private static int lineFeed(byte[] buffer, int from, int limit) {
    int end = from;
    while (end < limit && buffer[end] != '\n') {
      end++;
    }
    return end;
  }

  private boolean addLast(byte[] buffer, int length) throws IOException {
    buffer[length] = '\n';
    return add(buffer, 0, length);
  }

  private boolean add(byte[] buffer, int start, int end) throws IOException {
    if (!line.read(buffer, start, end)) {
      return (buffer[start] == '{' || buffer[start] == '#') && addOther(buffer, start, end);
    }
    events++;
    if (line.isInvocation()) {
      return !lost.contains(line.process())
          && open.put(line.process(), new Invocation(events, line.operations())) == null;
    }
    Invocation invocation = open.remove(line.process());
    return invocation != null && commit(invocation, line.operations());
  }

  /** Failures and the ops of the nemesis may have any values. */
  private boolean addOther(byte[] buffer, int start, int end) throws IOException {
    Form.Mapping map = onlyMap(new ByteArrayInputStream(buffer, start, end - start));
    if (map == null) {
      return false;
    }
    if (map.get("process") instanceof Form.Keyword process) {
      return process.name().equals("nemesis") && map.get("history") == null;
    }
    if (!(map.get("process") instanceof Form.Int(var at, long process))
        || !(map.get("type") instanceof Form.Keyword type)
        || process != (int) process) {
      return false;
    }
    Invocation invocation = open.remove((int) process);
    events++;
    if (invocation != null && type.name().equals("fail")) {
      begin((int) process, invocation).abort();
      return true;
    }
    if (invocation != null && type.name().equals("info")) {
      begin((int) process, invocation).indeterminate();
      return lost.add((int) process);
    }
    return false;
  }

  /** The map in a line; null if the line has anything else. */
  private static Form.@Nullable Mapping onlyMap(InputStream line) throws IOException {
    FormReader reader = new EdnReader(CharacterSource.ofFile("", line));
    try {
      return reader.next() instanceof Form.Mapping map && reader.next() == null ? map : null;
    } catch (HistoryFormatException explainedByTheOtherReader) {
      return null;
    }
  }

  /** Adds the writes of a transaction whose reads are not known. */
  private TransactionHistoryBuilder begin(int process, Invocation invocation) {
    builder.begin(process, invocation.instant());
    long[] asked = invocation.operations();
    for (int at = 0; at < asked.length; at = next(asked, at)) {
      int key = key(asked[at + 1]);
      if (asked[at] != ElleLine.READ) {
        write(asked[at], key, asked[at + 3]);
      }
    }
    return builder;
  }

  /** False if the completion has other operations than the invocation. */
  private boolean commit(Invocation invocation, long[] done) {
    builder.begin(line.process(), invocation.instant());
    long[] asked = invocation.operations();
    int before = 0;
    for (int at = 0; at < done.length; at = next(done, at)) {
      if (before == asked.length
          || asked[before] != done[at]
          || asked[before + 1] != done[at + 1]) {
        return false;
      }
      if (done[at] == ElleLine.READ) {
        read(done, at);
      } else if (asked[before + 3] == done[at + 3]) {
        write(done[at], key(done[at + 1]), done[at + 3]);
      } else {
        return false;
      }
      before = next(asked, before);
    }
    builder.commit(events);
    return before == asked.length;
  }

  private void read(long[] done, int at) {
    int key = key(done[at + 1]);
    if (done[at + 2] == ElleLine.SINGLE) {
      builder.read(key, done[at + 3]);
    } else if (done[at + 2] == 0) {
      builder.readNothing(key);
    } else {
      builder.readList(key, Arrays.copyOfRange(done, at + 3, next(done, at)));
    }
  }

  private void write(long kind, int key, long value) {
    if (kind == ElleLine.WRITE) {
      builder.write(key, value);
    } else {
      builder.append(key, value);
    }
  }

  private static int next(long[] operations, int at) {
    return at + 3 + (operations[at + 2] == ElleLine.SINGLE ? 1 : (int) operations[at + 2]);
  }

  private int key(long number) {
    Integer known = keys.get(number);
    if (known == null) {
      known = builder.key(Long.toString(number));
      keys.put(number, known);
    }
    return known;
  }
}
