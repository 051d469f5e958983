package dev.synod.patterns.saga;

import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.idempotency.VersionedData;
import dev.synod.patterns.saga.Saga.Kind;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Limits;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The progress of a saga: the value of its entry in the store.
 *
 * @param definition of its steps
 * @param phase in which it is
 * @param index of the current step, in either direction
 * @param cause why it is being compensated, for logs; empty if it is not
 * @param reason of the last failure, for logs; empty without one
 * @param texts the operators' interventions and further fields
 * @param version of the format of the data
 * @param data the data after the last successful step or branch
 * @param group the progress within the current step, if that is a parallel group
 */
record Progress(
    String definition,
    Phase phase,
    int index,
    String cause,
    String reason,
    StoredTexts texts,
    int version,
    Bytes data,
    GroupProgress group) {

  private static final int FORMAT = 1;

  private static final int MOST_TEXT = 500;

  /** The bytes of a value reserved for failures, the context and a few decisions of operators. */
  private static final int ROOM = 8_000;

  /**
   * An attempt of a step.
   *
   * @param number from 1
   * @param failed whether the next one begins after a pause, in any process
   * @param handedOver whether the next one needs a process that knows all of the data
   * @param crashes the number of consecutive attempts whose lease has expired
   */
  record Attempt(int number, boolean failed, boolean handedOver, int crashes) {

    static final Attempt FIRST = new Attempt(1, false, false, 0);

    Attempt next() {
      return new Attempt(number + 1, false, false, 0);
    }
  }

  /** The phase of a saga. It is stored by name, so the constants must keep their names. */
  enum Phase {
    FORWARD,
    BACKWARD,
    COMPLETED,
    COMPENSATED,
    PARKED_FORWARD,
    PARKED_BACKWARD;

    boolean isUnderWay() {
      return this == FORWARD || this == BACKWARD;
    }

    boolean isForward() {
      return this == FORWARD || this == PARKED_FORWARD;
    }

    boolean isOver() {
      return this == COMPLETED || this == COMPENSATED;
    }
  }

  Progress {
    cause = cut(cause);
    reason = cut(reason);
    if (index < 0 || index >= definition.split(",", -1).length) {
      throw new IllegalArgumentException(
          "step index %d is out of range for '%s'".formatted(index, definition));
    }
  }

  static String cut(String text) {
    return text.length() > MOST_TEXT ? text.substring(0, MOST_TEXT) : text;
  }

  /** Whether the retention is over, or the saga has never begun. */
  static boolean isForgotten(Entry entry) {
    return entry.released() || (!entry.held() && hasEnded(entry));
  }

  private static boolean hasEnded(Entry entry) {
    return decode(entry.key(), entry.value()).phase().isOver();
  }

  /** The first step, without data. */
  static Progress sample(String definition, Phase phase) {
    return new Progress(
        definition, phase, 0, "", "", StoredTexts.NONE, 0, Bytes.EMPTY, GroupProgress.NONE);
  }

  /** The progress of a new saga. */
  static <T> Progress begin(Saga<T> saga, T data) {
    return sample(saga.definition(), Phase.FORWARD).with(saga.codec(), data);
  }

  /** Returns this progress with the diagnostic context of the thread that starts the saga. */
  Progress in(Map<String, String> context) {
    return with(texts.with(context));
  }

  /** The same progress after an earlier saga with this id, whose entry had this revision. */
  Progress following(long revision) {
    return with(texts.following(revision));
  }

  /**
   * The key of a step. Participants may still know the steps of an earlier saga with this id, so
   * this saga needs different keys. With a run ID, they also differ from those in other stores.
   */
  StepKey key(String saga, String id, String step) {
    String reused = texts.before() == 0 ? saga : saga + "~" + texts.before();
    return new StepKey(
        run().id().map(run -> reused + "~" + run).orElse(reused), id, run().originalName(step));
  }

  StoredRun run() {
    return texts.run();
  }

  Progress with(StoredRun other) {
    return with(texts.with(other));
  }

  /** Returns this progress at a step that has sent nothing before the given time. */
  Progress startingAt(Optional<Instant> now) {
    return with(run().startingAt(now));
  }

  List<String> interventions() {
    return texts.interventions();
  }

  Attempt attempt() {
    return texts.attempt();
  }

  /** The name of the step. In a parallel group, it names the failed or the unfinished branches. */
  String step() {
    List<String> branches = branches(index);
    List<String> current = group.current(branches.size()).stream().map(branches::get).toList();
    return String.join(Step.Group.AND, current.isEmpty() ? branches : current);
  }

  /** The names of the branches of a step, or its own name if it is no group. */
  List<String> branches(int step) {
    return List.of(steps().get(step).split(Step.Group.AND, -1));
  }

  /** The names of all steps, with one name for each parallel group. */
  List<String> steps() {
    return Arrays.stream(definition.split(",", -1))
        .map(step -> step.replaceFirst("[?~]?[!+]?$", ""))
        .toList();
  }

  /** The kind of a step, which is stored after its name. */
  Kind kind(int step) {
    String written = definition.split(",", -1)[step];
    return Arrays.stream(Kind.values())
        .filter(kind -> !kind.mark().isEmpty() && written.endsWith(kind.mark()))
        .findFirst()
        .orElse(Kind.COMPENSABLE);
  }

  /** Whether it is running, and all steps so far can be compensated. */
  boolean canBeUndone() {
    return phase.isUnderWay() && kind(index) == Kind.COMPENSABLE;
  }

  WaitProgress waits() {
    return new WaitProgress(this);
  }

  /** Whether it needs a process: it has not ended, is not parked, and does not wait. */
  boolean isRunnable() {
    return phase.isUnderWay() && waits().current().isEmpty();
  }

  /**
   * The last step before the first one without a compensation. No step beyond a wait can have run,
   * because the end of a wait is always synced.
   */
  int lastToUndo() {
    int last = index;
    while (last + 1 < steps().size()
        && kind(last + 1) == Kind.COMPENSABLE
        && !waits().isWait(last)) {
      last++;
    }
    return last;
  }

  /** The same progress in another definition. */
  Progress within(String another, int step) {
    return new Progress(
        another, phase, step, cause, reason, texts, version, data, GroupProgress.NONE);
  }

  /** The first attempt of a step. Finished branches stay finished while the saga stays at them. */
  Progress at(Phase next, int step) {
    boolean stays = step == index && !next.isOver() && next.isForward() == phase.isForward();
    GroupProgress kept = stays ? group : GroupProgress.NONE;
    return new Progress(
        definition, next, step, cause, reason, texts.with(Attempt.FIRST), version, data, kept);
  }

  /** The progress of a running saga after its current step or compensation has succeeded. */
  Progress advanced() {
    int next = index + (phase.isForward() ? 1 : -1);
    if (next >= 0 && next < steps().size()) {
      return at(phase, next);
    }
    return at(phase.isForward() ? Phase.COMPLETED : Phase.COMPENSATED, index);
  }

  /** The progress of a running saga in which what {@link #step} names counts as done. */
  Progress skipped() {
    int branches = branches(index).size();
    GroupProgress rest = group.finishing(group.current(branches));
    return rest.pending(branches).isEmpty() ? advanced() : with(rest);
  }

  Progress with(GroupProgress other) {
    return new Progress(definition, phase, index, cause, reason, texts, version, data, other);
  }

  /**
   * This progress if the store has room for the data before the group. Otherwise, the group starts
   * again from that data, which is safe because steps are idempotent.
   */
  Progress fitting(Limits limits) {
    Bytes before = group.before().orElse(Bytes.EMPTY);
    if (group.before().isEmpty() || data.size() + before.size() <= room(limits)) {
      return this;
    }
    GroupProgress again = GroupProgress.NONE.failing(group.failed());
    return new Progress(definition, phase, index, cause, reason, texts, version, before, again);
  }

  /** The next attempt of this step. */
  Progress again() {
    return with(texts.with(attempt().next()));
  }

  /** After a failed attempt of this step. */
  Progress postponed() {
    return with(texts.with(new Attempt(attempt().number(), true, false, 0)));
  }

  /** After an attempt whose result would have lost data of another version. */
  Progress handedOver(String why) {
    return because(why).with(texts.with(new Attempt(attempt().number(), true, true, 0)));
  }

  Progress with(StoredTexts others) {
    return new Progress(definition, phase, index, cause, reason, others, version, data, group);
  }

  Progress because(String why) {
    return new Progress(definition, phase, index, cause, why, texts, version, data, group);
  }

  /**
   * Starts to compensate a step and all before it. Before the first step, the saga is compensated.
   */
  Progress undoing(int step, String why) {
    Phase next = step < 0 ? Phase.COMPENSATED : Phase.BACKWARD;
    StoredTexts first = texts.with(Attempt.FIRST);
    return new Progress(
        definition, next, Math.max(0, step), why, why, first, version, data, GroupProgress.NONE);
  }

  /** Discards the stored data. To change it, use {@link SagaData}. */
  <T> Progress with(ResultCodec<T> codec, T result) {
    return holding(codec.version(), VersionedData.encode(codec, result));
  }

  Progress holding(int format, Bytes encoded) {
    return new Progress(definition, phase, index, cause, reason, texts, format, encoded, group);
  }

  /**
   * Checks that it can be stored, also after later failures.
   *
   * @throws IllegalArgumentException if the data are too large
   */
  void check(Limits limits) {
    int most = room(limits);
    if (data.size() > most) {
      throw new IllegalArgumentException(
          "the saga data has %d bytes, expected at most %d".formatted(data.size(), most));
    }
  }

  private int room(Limits limits) {
    return limits.valueBytes() - definition.length() - ROOM - StoredWaits.room(waits().count());
  }

  Progress after(String intervention) {
    return with(texts.after(intervention));
  }

  Bytes encode() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(FORMAT);
      out.writeUTF(definition);
      out.writeUTF(phase.name());
      out.writeShort(index);
      out.writeUTF(cause);
      out.writeUTF(reason);
      // The context may identify a user, and nothing needs it or the run after the end.
      StoredTexts kept = phase.isOver() ? texts.with(Map.of()).with(StoredRun.NONE) : texts;
      List<String> all = kept.all(version);
      if (!group.equals(GroupProgress.NONE)) {
        all.add(group.text(GroupProgress.position(index, phase.isForward())));
      }
      out.writeShort(all.size());
      for (String text : all) {
        out.writeUTF(text);
      }
      out.writeInt(kept.run().id().isPresent() ? StoredRun.RESERVED_VERSION : version);
      out.write(data.toArray());
      out.write(group.before().orElse(Bytes.EMPTY).toArray());
    } catch (IOException impossible) {
      throw new UncheckedIOException("unexpected I/O error on a byte array", impossible);
    }
    return Bytes.of(bytes.toByteArray());
  }

  /**
   * Reads an entry.
   *
   * @throws IllegalStateException if the format is unknown
   */
  static Progress decode(String key, Bytes value) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(value.toArray()))) {
      int format = in.readUnsignedByte();
      if (format != FORMAT) {
        throw new IllegalStateException(
            "saga '%s' has format %d, expected %d".formatted(key, format, FORMAT));
      }
      String definition = in.readUTF();
      Phase phase = Phase.valueOf(in.readUTF());
      int index = in.readShort();
      String cause = in.readUTF();
      String reason = in.readUTF();
      List<String> all = new ArrayList<>();
      for (int left = in.readUnsignedShort(); left > 0; left--) {
        all.add(in.readUTF());
      }
      int version = StoredRun.actualVersion(all, in.readInt());
      String position = phase.isOver() ? "" : GroupProgress.position(index, phase.isForward());
      GroupProgress.Parsed rest = GroupProgress.parse(position, all, in.readAllBytes());
      StoredTexts texts = StoredTexts.of(rest.texts());
      return new Progress(
          definition, phase, index, cause, reason, texts, version, rest.data(), rest.group());
    } catch (IOException | IllegalArgumentException broken) {
      throw new IllegalStateException(
          "saga '%s' (%s) is truncated or corrupt".formatted(key, value), broken);
    }
  }
}
