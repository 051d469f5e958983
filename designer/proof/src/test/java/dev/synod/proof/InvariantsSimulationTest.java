package dev.synod.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.evidence.Evidence;
import dev.synod.core.evidence.EvidenceSet;
import dev.synod.core.evidence.EvidenceSet.Coverage;
import dev.synod.core.guarantee.Consistency;
import dev.synod.core.guarantee.Verdict;
import dev.synod.core.guarantee.Witness;
import dev.synod.design.architecture.Basis;
import dev.synod.design.architecture.ClassDesign;
import dev.synod.design.architecture.ClassDesign.FailureDomain;
import dev.synod.design.architecture.ClassDesign.Invariant;
import dev.synod.design.architecture.ClassDesign.Promotion;
import dev.synod.design.architecture.ClassDesign.Replication;
import dev.synod.design.architecture.ClassDesign.Scheme;
import dev.synod.design.architecture.ClassDesign.Survival;
import dev.synod.design.architecture.Design;
import dev.synod.prover.run.Result;
import dev.synod.prover.run.Run;
import dev.synod.testing.Cases;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each kind of invariant holds on sound replication, and is violated on the other. */
@Scaled
@Large
class InvariantsSimulationTest {

  private static final Design DESIGN = Designs.threeRegions();
  private static final ClassDesign STOCK = DESIGN.classes().getFirst();
  private static final int SEEDS = Integer.getInteger("synod.invariants.seeds", Cases.of(2, 5));
  private static final List<Survival> ONE_NODE =
      List.of(new Survival(FailureDomain.NODE, 1, Basis.HEURISTIC, null));

  /** The kinds, each with the words of its violation. */
  static Stream<Arguments> kinds() {
    return Stream.of(
        Arguments.of("unique", "so a value that must be unique was created twice"),
        Arguments.of("transition", "so the same state transition happened twice"),
        Arguments.of("sequence", "so the same sequence number was issued twice"),
        Arguments.of("lower-bound", "so the same unit of stock was taken twice"),
        Arguments.of("upper-bound", "so the same slot below the limit was allocated twice"),
        Arguments.of("sum", "so one deposit is missing from the total"),
        Arguments.of("foreign-key", "both were acknowledged, so the child has no parent"));
  }

  private static List<String> types() {
    return kinds().map(kind -> (String) kind.get()[0]).toList();
  }

  private static ClassDesign under(ClassDesign subject, List<String> types) {
    List<Invariant> invariants =
        types.stream()
            .map(type -> DesignScenarioTest.invariant(type, "stock >= 0", type, "take"))
            .toList();
    return Designs.with(subject, subject.workload(), invariants);
  }

  /** The class on five copies without consensus; it survives the failure of one. */
  static ClassDesign replicated(
      Scheme scheme, int quorum, @Nullable Promotion promotion, Consistency model) {
    boolean led = scheme == Scheme.PRIMARY_STANDBY;
    Replication replication =
        new Replication(
            scheme,
            STOCK.replication().replicas(),
            led ? 0 : null,
            led ? 1 : quorum,
            quorum,
            null,
            promotion,
            Basis.COMPUTED);
    return Designs.surviving(
        Designs.promising(Designs.with(STOCK, replication, null), model, List.of(model)), ONE_NODE);
  }

  private static ClassDesign asynchronousFailover() {
    return replicated(Scheme.PRIMARY_STANDBY, 1, Promotion.AUTOMATIC, Consistency.EVENTUAL);
  }

  static ClassDesign lastWriterWins() {
    return replicated(Scheme.MULTI_LEADER, 1, null, Consistency.EVENTUAL);
  }

  static Stream<Arguments> soundDesigns() {
    return Stream.of(
        Arguments.of("Raft", STOCK),
        Arguments.of(
            "a synchronous standby",
            replicated(Scheme.PRIMARY_STANDBY, 2, Promotion.AUTOMATIC, Consistency.LINEARIZABLE)),
        Arguments.of(
            "a synchronous standby with stale reads",
            replicated(Scheme.PRIMARY_STANDBY, 2, Promotion.AUTOMATIC, Consistency.EVENTUAL)),
        Arguments.of("PBFT", Designs.surviving(Designs.withLiars(STOCK), ONE_NODE)));
  }

  private static Stream<Result> runs(ClassDesign subject, int seeds) {
    DesignScenario scenario = DesignScenario.throughElections(DESIGN, "d.yaml", subject, 60);
    return LongStream.range(0, seeds).mapToObj(scenario::spec).map(Run::of);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("soundDesigns")
  void allKindsHoldWhereWritesHaveOneOrderAndStay(String name, ClassDesign sound) {
    runs(under(sound, types()), SEEDS)
        .forEach(result -> {
          assertThat(result.failure()).as("seed %d", result.seed()).isNull();
          assertThat(result.undecided()).as("seed %d", result.seed()).isNull();
          assertThat(result.activity().held()).containsAll(types());
        });
  }

  private static void assertViolated(ClassDesign unsound, String type, String words) {
    Witness witness =
        runs(under(unsound, List.of(type)), DesignProof.DEFAULT_SEEDS)
            .map(Result::failure)
            .filter(Objects::nonNull)
            .findFirst()
            .orElseThrow(() -> new AssertionError("no seed violates " + type))
            .witness();

    assertThat(witness.guarantee().id()).as(witness.explanation()).isEqualTo(type);
    assertThat(witness.explanation()).contains(words);
    assertThat(((Witness.OfCalls) witness).calls()).hasSize(2);
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void anAsynchronousFailoverViolatesIt(String type, String words) {
    assertViolated(asynchronousFailover(), type, words);
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void lastWriterWinsViolatesIt(String type, String words) {
    assertViolated(lastWriterWins(), type, words);
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void aCheckByAStaleReadViolatesIt(String type, String words) {
    assertViolated(replicated(Scheme.LEADERLESS, 1, null, Consistency.EVENTUAL), type, words);
  }

  private static EvidenceSet evidence(ClassDesign subject, int seeds) {
    return new DesignProof(DESIGN.withClasses(List.of(subject)), "d.yaml", 0, seeds, 1)
        .evidence((each, done, of) -> {}, () -> false);
  }

  @Test
  void theEvidenceCountsOnlyTheRunsThatJudgedAnInvariant() {
    EvidenceSet results = evidence(under(STOCK, List.of("lower-bound", "sum")), 2);
    Evidence evidence = results.subjects().getFirst();

    assertThat(evidence.holds()).isTrue();
    assertThat(evidence.seeds()).isEqualTo(6);
    assertThat(results.invariants()).extracting(Coverage::runs).containsExactly(6L, 2L);
  }

  @Test
  void onlyClassesThatDifferInNothingButTheirNameShareRuns() {
    ClassDesign twin = Designs.surviving(STOCK, "twin", STOCK.survives());
    ClassDesign modest = Designs.surviving(STOCK, "modest", ONE_NODE);
    List<String> simulated = new ArrayList<>();

    EvidenceSet results =
        new DesignProof(DESIGN.withClasses(List.of(STOCK, twin, modest)), "d.yaml", 0, 1, 1)
            .evidence((each, done, of) -> simulated.add(each.id()), () -> false);

    assertThat(simulated).containsOnly("stock", "modest");
    assertThat(results.subjects().get(1)).isEqualTo(evidence(twin, 1).subjects().getFirst());
  }

  @Test
  void anInterruptedSimulationSaysThatItEndedBeforeItJudged() {
    Design design = DESIGN.withClasses(List.of(under(STOCK, List.of("sum"))));
    AtomicBoolean stop = new AtomicBoolean();
    EvidenceSet results =
        new DesignProof(design, "d.yaml", 0, 5, 1)
            .evidence((each, done, of) -> stop.set(true), stop::get);

    assertThat(results.invariants())
        .extracting(Coverage::explanation)
        .containsExactly("The simulation stopped before any run had checked this invariant.");
    Evidence evidence = results.subjects().getFirst();
    assertThat(evidence.findings())
        .filteredOn(finding -> finding.verdict() instanceof Verdict.Unknown)
        .extracting(finding -> finding.guarantee().id())
        .containsExactly("sum", "recovery", "survival");
    assertThat(evidence.answeredInTime()).isEmpty();
    assertThat(evidence.scenario()).contains("and 1 seed with no faults");
  }

  @Test
  void anInvariantDoesNotHoldIfAnotherViolationEndedTheRunsFirst() {
    EvidenceSet results = evidence(under(lastWriterWins(), List.of("sequence", "sum")), 5);
    Evidence evidence = results.subjects().getFirst();

    assertThat(evidence.findings())
        .filteredOn(finding -> types().contains(finding.guarantee().id()))
        .satisfiesExactly(
            sequence -> assertThat(sequence.verdict()).isInstanceOf(Verdict.Violated.class),
            sum -> assertThat(sum.verdict()).isInstanceOf(Verdict.Unknown.class));
    assertThat(results.invariants().getLast())
        .isEqualTo(
            new Coverage(
                evidence.subject(),
                "sum",
                0,
                "The simulation stopped before any run had checked this invariant."));
  }
}
