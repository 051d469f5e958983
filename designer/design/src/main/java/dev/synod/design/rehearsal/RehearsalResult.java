package dev.synod.design.rehearsal;

import dev.synod.design.document.DocumentException;
import dev.synod.design.document.RecordCodec;
import dev.synod.design.document.YamlReader;
import dev.synod.design.document.YamlWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a rehearsal.
 *
 * @param inputHash that of the design
 * @param date the day, as in 2026-12-31
 * @param minutes how long it took
 * @param engines the engines that ran
 * @param replaced what is otherwise than in production
 * @param instructions how the README's sections went
 * @param failures what was broken, in order
 * @param classes what the clients of each class of data saw
 * @param logs the folder with histories and logs; null without a violation
 */
public record RehearsalResult(
    String inputHash,
    String date,
    double minutes,
    List<Engine> engines,
    List<String> replaced,
    List<Instruction> instructions,
    List<Failure> failures,
    List<DataClass> classes,
    @Nullable String logs) {

  public RehearsalResult {
    engines = List.copyOf(engines);
    replaced = List.copyOf(replaced);
    instructions = List.copyOf(instructions);
    failures = List.copyOf(failures);
    classes = List.copyOf(classes);
  }

  /**
   * An engine.
   *
   * @param name the folder of its files
   * @param packages what was installed, with versions
   */
  public record Engine(String name, String packages) {}

  /** Whether something is as it was promised. */
  public enum Verdict {
    HOLDS,
    VIOLATED,
    /** It was not tried, or nobody knows. */
    UNKNOWN
  }

  /**
   * A section of the README that was followed.
   *
   * @param explanation what went wrong; null if nothing did
   */
  public record Instruction(
      String engine, String section, Verdict verdict, @Nullable String explanation) {}

  /**
   * Something that happened to machines.
   *
   * @param name the machine, zone or region, with what happened to it
   * @param pauses how long operations of each class waited
   */
  public record Failure(String name, List<Pause> pauses) {
    public Failure {
      pauses = List.copyOf(pauses);
    }
  }

  /**
   * The longest time in which no operation of a class was answered, by clients that the failure did
   * not strike.
   *
   * @param seconds null if operations did not go on
   * @param predictedSeconds what the design says; null if it says nothing
   * @param allowedSeconds the longest that the requirements allow; null if they say nothing
   */
  public record Pause(
      String dataClass,
      @Nullable Double seconds,
      @Nullable Double predictedSeconds,
      @Nullable Double allowedSeconds,
      Verdict verdict) {}

  /**
   * What clients of a class of data saw.
   *
   * @param calls how many calls were checked
   */
  public record DataClass(String id, long calls, List<Finding> findings) {
    public DataClass {
      findings = List.copyOf(findings);
    }
  }

  /**
   * The verdict on a guarantee.
   *
   * @param guarantee such as linearizable, or the text of an invariant
   * @param explanation of a violation, or of an unknown; null if it holds
   */
  public record Finding(String guarantee, Verdict verdict, @Nullable String explanation) {}

  /** Reads a result that {@link #write} has written. */
  public static RehearsalResult read(Path file) throws DocumentException {
    try {
      return RecordCodec.read(
          RehearsalResult.class, YamlReader.read(file.toString(), Files.readAllBytes(file)));
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  /** The document's text. */
  public static String write(RehearsalResult result) {
    return YamlWriter.write(RecordCodec.write(result));
  }

  /** The worst of all verdicts. */
  public Verdict verdict() {
    List<Verdict> all = new ArrayList<>();
    instructions.forEach(each -> all.add(each.verdict()));
    failures.forEach(failure -> failure.pauses().forEach(pause -> all.add(pause.verdict())));
    classes.forEach(each -> each.findings().forEach(finding -> all.add(finding.verdict())));
    return all.contains(Verdict.VIOLATED)
        ? Verdict.VIOLATED
        : all.contains(Verdict.UNKNOWN) ? Verdict.UNKNOWN : Verdict.HOLDS;
  }
}
