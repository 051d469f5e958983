package dev.synod.patterns.saga;

import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.store.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** The payload of a task in the queue of a saga. */
sealed interface SagaMessage {

  /** The ID of the saga. */
  String id();

  /**
   * Begins a saga.
   *
   * @param progress the value of the saga's first entry
   */
  record Start(String id, Bytes progress) implements SagaMessage {}

  /**
   * A signal.
   *
   * @param operator who sent it by hand, or an empty string
   * @param version of the format of the payload
   */
  record Signal(String id, String name, String operator, int version, Bytes payload)
      implements SagaMessage {}

  /** Occupies the task ID of a signal that the saga no longer accepts. */
  record Closed(String id) implements SagaMessage {}

  /** Ends the wait that has this token. */
  record Timer(String id, String step, String token) implements SagaMessage {}

  /** The stored form of messages. */
  record Codec() implements ResultCodec<SagaMessage> {

    @Override
    public String id() {
      return "saga";
    }

    @Override
    public int version() {
      return 1;
    }

    @Override
    public Bytes encode(SagaMessage message) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      try (DataOutputStream out = new DataOutputStream(bytes)) {
        out.writeUTF(message.id());
        switch (message) {
          case Start start -> {
            out.writeUTF("start");
            out.write(start.progress().toArray());
          }
          case Signal signal -> {
            out.writeUTF("signal");
            out.writeUTF(signal.name());
            out.writeUTF(signal.operator());
            out.writeInt(signal.version());
            out.write(signal.payload().toArray());
          }
          case Closed closed -> out.writeUTF("closed");
          case Timer timer -> {
            out.writeUTF("timer");
            out.writeUTF(timer.step());
            out.writeUTF(timer.token());
          }
        }
      } catch (IOException impossible) {
        throw new UncheckedIOException("unexpected I/O error on a byte array", impossible);
      }
      return Bytes.of(bytes.toByteArray());
    }

    @Override
    public SagaMessage decode(Bytes stored, int version) {
      try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(stored.toArray()))) {
        String id = in.readUTF();
        String kind = in.readUTF();
        return switch (kind) {
          case "start" -> new Start(id, Bytes.of(in.readAllBytes()));
          case "signal" ->
              new Signal(id, in.readUTF(), in.readUTF(), in.readInt(), Bytes.of(in.readAllBytes()));
          case "closed" -> new Closed(id);
          case "timer" -> new Timer(id, in.readUTF(), in.readUTF());
          default -> throw new IOException("unknown kind '" + kind + "'");
        };
      } catch (IOException broken) {
        throw new IllegalArgumentException("the saga's task is truncated or corrupt", broken);
      }
    }
  }
}
