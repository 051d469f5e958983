package dev.synod.patterns.schedule;

import dev.synod.patterns.store.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The stored form of schedules and heartbeats. Times are milliseconds since the epoch. */
final class StateFormat {
  private static final int FORMAT = 1;
  private static final long NO_TIME = Long.MIN_VALUE;

  /**
   * Precedes {@link Progress#covered} in the list of former definitions. Earlier releases reject a
   * further field, but keep these two numbers as fingerprints that no process declares.
   */
  private static final long COVERED = 0x636f_7665_7265_6421L;

  private interface Writer {
    void write(DataOutputStream out) throws IOException;
  }

  private interface Reader<T> {
    T read(DataInputStream in) throws IOException;
  }

  private StateFormat() {}

  static Bytes encode(Heartbeat heartbeat) {
    return write(out -> {
      out.writeLong(heartbeat.at().toEpochMilli());
      writeLongs(out, heartbeat.fingerprints());
    });
  }

  static Optional<Heartbeat> heartbeat(Bytes stored) {
    return read(
        stored,
        in -> new Heartbeat(Instant.ofEpochMilli(in.readLong()), new TreeSet<>(readLongs(in))));
  }

  static Bytes encode(ScheduleState state) {
    return write(out -> {
      out.writeUTF(state.queue());
      Bytes payload = state.payload().orElse(Bytes.EMPTY);
      out.writeShort(payload.size());
      out.write(payload.toArray());
      Definition definition = state.definition();
      out.writeUTF(definition.rule());
      out.writeUTF(definition.zone());
      writeTime(out, definition.start());
      writeTime(out, definition.end());
      out.writeUTF(definition.missed().name());
      out.writeUTF(definition.overlap().name());
      Progress progress = state.progress();
      List<Long> former = new ArrayList<>(state.former());
      progress.covered().ifPresent(time -> former.addAll(List.of(COVERED, time.toEpochMilli())));
      writeLongs(out, former);
      out.writeLong(progress.through().toEpochMilli());
      writeTime(out, progress.next());
      writeLongs(out, progress.owed().stream().map(Instant::toEpochMilli).toList());
      out.writeBoolean(progress.last().filter(Occurrence::manual).isPresent());
      writeTime(out, progress.last().map(Occurrence::scheduledAt));
      out.writeLong(progress.skipped());
      writeTime(out, progress.lastSkipped());
    });
  }

  static Optional<ScheduleState> schedule(String name, Bytes stored) {
    return read(
        stored,
        in -> {
          String queue = in.readUTF();
          Bytes bytes = Bytes.of(in.readNBytes(in.readUnsignedShort()));
          Optional<Bytes> payload = bytes.size() == 0 ? Optional.empty() : Optional.of(bytes);
          Definition definition =
              new Definition(
                  in.readUTF(),
                  in.readUTF(),
                  readTime(in),
                  readTime(in),
                  Missed.valueOf(in.readUTF()),
                  Overlap.valueOf(in.readUTF()));
          List<Long> former = readLongs(in);
          Progress progress = readProgress(name, takeCovered(former), in);
          return new ScheduleState(name, queue, payload, definition, former, progress);
        });
  }

  private static Optional<Instant> takeCovered(List<Long> former) {
    int index = former.indexOf(COVERED);
    if (index < 0 || index == former.size() - 1) {
      return Optional.empty();
    }
    former.remove(index);
    return Optional.of(Instant.ofEpochMilli(former.remove(index)));
  }

  private static Progress readProgress(String name, Optional<Instant> stored, DataInputStream in)
      throws IOException {
    Instant through = Instant.ofEpochMilli(in.readLong());
    Optional<Instant> next = readTime(in);
    List<Instant> owed = readLongs(in).stream().map(Instant::ofEpochMilli).toList();
    boolean manual = in.readBoolean();
    Optional<Occurrence> last = readTime(in).map(time -> new Occurrence(name, time, manual));
    // An earlier release advances only the last occurrence.
    Optional<Instant> covered =
        Stream.concat(stored.stream(), last.map(Occurrence::scheduledAt).stream())
            .max(Instant::compareTo);
    return new Progress(through, next, owed, last, covered, in.readLong(), readTime(in));
  }

  private static Bytes write(Writer writer) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(FORMAT);
      writer.write(out);
    } catch (IOException impossible) {
      throw new UncheckedIOException("unexpected I/O error on a byte array", impossible);
    }
    return Bytes.of(bytes.toByteArray());
  }

  /** Returns empty if the state is corrupt, or if a later release has written it. */
  private static <T> Optional<T> read(Bytes stored, Reader<T> reader) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(stored.toArray()))) {
      if (in.readUnsignedByte() != FORMAT) {
        return Optional.empty();
      }
      T value = reader.read(in);
      return in.available() == 0 ? Optional.of(value) : Optional.empty();
    } catch (IOException | IllegalArgumentException unreadable) {
      return Optional.empty();
    }
  }

  private static void writeTime(DataOutputStream out, Optional<Instant> time) throws IOException {
    out.writeLong(time.map(Instant::toEpochMilli).orElse(NO_TIME));
  }

  private static Optional<Instant> readTime(DataInputStream in) throws IOException {
    long millis = in.readLong();
    return millis == NO_TIME ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis));
  }

  private static void writeLongs(DataOutputStream out, Collection<Long> values) throws IOException {
    out.writeShort(values.size());
    for (long value : values) {
      out.writeLong(value);
    }
  }

  private static List<Long> readLongs(DataInputStream in) throws IOException {
    List<Long> values = new ArrayList<>();
    for (int left = in.readUnsignedShort(); left > 0; left--) {
      values.add(in.readLong());
    }
    return values;
  }
}
