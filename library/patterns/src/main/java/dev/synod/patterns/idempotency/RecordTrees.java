package dev.synod.patterns.idempotency;

import dev.synod.patterns.store.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts between stored values and trees, which need no classes. In a tree, a record is a map, a
 * set is a list, and a map is a list of pairs.
 */
final class RecordTrees {

  private static final int MARK = 'k';

  private RecordTrees() {}

  private interface Writer {
    void writeTo(DataOutputStream out) throws IOException;
  }

  /** Returns the tree of a value of the application. */
  static @Nullable Object of(@Nullable Object value) {
    return parse(bytes(out -> RecordCodec.write(out, value)));
  }

  /** Returns the tree of stored data, or throws {@link IllegalArgumentException}. */
  static @Nullable Object parse(Bytes stored) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(stored.toArray()))) {
      return RecordCodec.read(in, 0);
    } catch (IOException broken) {
      throw new IllegalArgumentException("the stored data is corrupt: " + broken, broken);
    }
  }

  /** Appends a mark to a stored value. All releases ignore the bytes that follow a value. */
  static Bytes marked(Bytes value) {
    return bytes(out -> {
      out.write(value.toArray());
      out.writeByte(MARK);
    });
  }

  static boolean isMarked(Bytes stored) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(stored.toArray()))) {
      RecordCodec.read(in, 0);
      return in.read() == MARK;
    } catch (IOException broken) {
      return false; // Decoding reports the damage.
    }
  }

  static Bytes encode(@Nullable Object tree) {
    return bytes(out -> write(out, tree));
  }

  private static void write(DataOutputStream out, @Nullable Object tree) throws IOException {
    if (tree instanceof Map<?, ?> components) {
      out.writeByte('r');
      out.writeShort(components.size());
      for (Map.Entry<?, ?> component : components.entrySet()) {
        out.writeUTF((String) component.getKey());
        write(out, component.getValue());
      }
    } else if (tree instanceof List<?> elements) {
      out.writeByte('l');
      out.writeInt(elements.size());
      for (Object element : elements) {
        write(out, element);
      }
    } else {
      RecordCodec.write(out, tree);
    }
  }

  private static Bytes bytes(Writer writer) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      writer.writeTo(out);
    } catch (IOException impossible) {
      throw new UncheckedIOException("unexpected I/O error on a byte array", impossible);
    }
    return Bytes.of(bytes.toByteArray());
  }
}
