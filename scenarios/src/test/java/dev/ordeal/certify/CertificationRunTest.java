package dev.ordeal.certify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.ordeal.checks.Outcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.Phase;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.evidence.UnreadableEvidence;
import dev.ordeal.safety.Safety;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.FullDisk;
import dev.ordeal.trials.Reuse;
import dev.ordeal.trials.SimulationDelays;
import dev.ordeal.trials.TrialSeries;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.world.RealWorld;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Single trials of a certification, some of them cut off. */
class CertificationRunTest {
  private static final long FIRST = 5;
  private static final Path LIBRARY =
      Path.of(System.getProperty("ordeal.home"), "scenarios/library");

  @TempDir Path folder;
  private TrialSet set;
  private CertificationState state;

  @BeforeEach
  void begin() {
    begin("15s");
  }

  private void begin(String bound) {
    var problems = new Problems();
    var options =
        new ObjectiveOptions(
            "server-crashes",
            List.of("writes-out: { at-most: " + bound + ", in: 90% }"),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    Objective objective =
        new ObjectiveReader(LIBRARY, Optional.empty()).read(options, problems).orElseThrow();
    Objective.ScenarioFile scenario = objective.scenarios().getFirst();
    set =
        TrialSet.of(scenario.path(), scenario.scenario(), Optional.of(SimulationDelays.shipped()));
    var plan =
        CertificationPlan.of(
            objective,
            List.of(set),
            FIRST,
            Shard.ALL,
            false,
            List.of(),
            RealWorld.of(1).wallClock());
    state = CertificationState.begin(folder.resolve(bound), plan);
  }

  @AfterEach
  void close() {
    state.close();
  }

  private CertificationRun run() {
    return new CertificationRun(state, List.of(set), RealWorld.of(1));
  }

  private FinishedTrial simulate(TrialSet each, long seed) {
    try (var series =
        TrialSeries.withoutPages(state.evidence(), seed, Reuse.CONTAINERS, Optional.empty())) {
      return series.attempt(each, seed, List.of());
    }
  }

  private Path evidence(long seed) {
    return state.evidence().resolve(set.folder(seed));
  }

  private void cutOff(long seed, int lines) throws IOException {
    simulate(set, seed);
    Path events = new RunFolder(evidence(seed)).events();
    List<String> all = Files.readAllLines(events);
    Files.write(events, all.subList(0, Math.min(lines, all.size())));
  }

  @Test
  void the_recorded_offset_is_the_one_that_was_used() {
    run().run(set, FIRST, this::simulate);
    Evidence seen = new RunFolder(evidence(FIRST)).read();
    long faults =
        seen.of(Event.PhaseStarted.class)
            .filter(phase -> phase.phase() == Phase.FAULTS)
            .findFirst()
            .orElseThrow()
            .atNs();
    long step = seen.of(Event.StepStarted.class).findFirst().orElseThrow().atNs();
    assertThat(state.trials().getFirst().trial().offsetSeconds())
        .isPositive()
        .isCloseTo((step - faults) / 1e9, within(0.001));
  }

  @Test
  void only_misses_and_a_sample_keep_their_evidence() {
    CertificationRun run = run();
    run.run(set, FIRST, this::simulate);
    run.run(set, FIRST + 1, this::simulate);
    assertThat(evidence(FIRST)).isDirectory();
    assertThat(evidence(FIRST).resolve("page.html")).doesNotExist();
    assertThat(evidence(FIRST + 1)).doesNotExist();
    assertThat(state.trials().getLast().figures().get("writes-out")).isNotEmpty();
  }

  @Test
  void an_interrupted_trial_is_repeated_once() throws IOException {
    run().run(set, FIRST, this::simulate);
    cutOff(FIRST + 1, 50);
    run().run(set, FIRST + 1, this::simulate);
    assertThat(state.trials().getLast())
        .returns(true, StoredTrial::cutOff)
        .returns(Outcome.PASS, trial -> trial.trial().outcome());

    cutOff(FIRST + 2, 50);
    Files.move(evidence(FIRST + 2), cutOffEvidence(FIRST + 2));
    cutOff(FIRST + 2, 50);
    run().run(set, FIRST + 2, CertificationRunTest::refuse);
    assertThat(state.trials().getLast().trial())
        .returns(Outcome.INCONCLUSIVE, trial -> trial.outcome())
        .returns("The trial could not run: it was interrupted twice", trial -> trial.words());
  }

  @Test
  void a_miss_counts_even_if_the_rest_was_cut_off() throws IOException {
    close();
    begin("1ms");
    run().run(set, FIRST, this::simulate);
    simulate(set, FIRST + 1);
    Path events = new RunFolder(evidence(FIRST + 1)).events();
    List<String> all = Files.readAllLines(events);
    Files.write(events, all.subList(0, all.size() - 1));
    Files.delete(evidence(FIRST + 1).resolve("SHA256SUMS"));
    run().run(set, FIRST + 1, CertificationRunTest::refuse);
    assertThat(state.trials().getLast().trial())
        .returns(Outcome.FAIL, trial -> trial.outcome())
        .returns(true, trial -> trial.kept().isPresent());
    assertThat(new RunFolder(evidence(FIRST + 1)).changesOfAllFiles()).isEmpty();
  }

  @Test
  void a_complete_trial_is_recorded_after_all() {
    run().run(set, FIRST, this::simulate);
    simulate(set, FIRST + 1);
    run().run(set, FIRST + 1, CertificationRunTest::refuse);
    assertThat(state.trials().getLast().trial().outcome()).isEqualTo(Outcome.PASS);
  }

  @Test
  void what_is_recorded_after_a_trial_was_abandoned_does_not_count() throws IOException {
    run().run(set, FIRST, this::simulate);
    CertificationRun run = run();
    Optional<FinishedTrial> abandoned =
        run.run(
            set,
            FIRST + 1,
            (each, seed) -> {
              FinishedTrial played = simulate(each, seed);
              Path events = new RunFolder(played.folder()).events();
              try {
                List<String> all = Files.readAllLines(events);
                Files.write(events, all.subList(0, 50));
                run.abandon();
                Files.write(events, all);
              } catch (IOException error) {
                throw new UncheckedIOException(error);
              }
              return played;
            });
    assertThat(abandoned).isEmpty();
    assertThat(state.trials()).hasSize(1);

    run().run(set, FIRST + 1, this::simulate);
    assertThat(Files.readAllLines(new RunFolder(cutOffEvidence(FIRST + 1)).events())).hasSize(50);
    assertThat(state.trials().getLast()).returns(true, StoredTrial::cutOff);
  }

  @Test
  void split_brain_in_an_attempt_that_was_cut_off_is_recorded_with_its_evidence()
      throws IOException {
    run().run(set, FIRST, this::simulate);
    simulate(set, FIRST + 1);
    Path events = new RunFolder(evidence(FIRST + 1)).events();
    List<String> all = new ArrayList<>(Files.readAllLines(events));
    all.removeLast();
    // In the second half another node answers the writes, on the same timeline.
    all.subList(all.size() / 2, all.size())
        .replaceAll(line ->
            line.replace("node1", "node0")
                .replace("node3", "node1")
                .replace("node2", "node3")
                .replace("node0", "node2"));
    Files.write(events, all);
    run().run(set, FIRST + 1, this::simulate);
    assertThat(state.trials().getLast().trial())
        .returns(Outcome.FAIL, trial -> trial.outcome())
        .returns(Outcome.FAIL, trial -> trial.safety().orElseThrow().leaders().outcome())
        .returns(true, trial -> trial.kept().isPresent());
  }

  private Path cutOffEvidence(long seed) {
    return state.evidence().resolve(set.folder(seed) + "-cut-off");
  }

  private static FinishedTrial fail(TrialSet set, long seed) {
    return new FinishedTrial(set, seed, Path.of("none"), Optional.empty(), "the engine hung");
  }

  @Test
  void a_trial_that_could_not_run_gets_one_more_attempt() {
    CertificationRun run = run();
    run.run(set, FIRST, this::simulate);
    var failures = new AtomicInteger(1);
    run.run(
        set,
        FIRST + 1,
        (each, seed) -> failures.getAndDecrement() > 0 ? fail(each, seed) : simulate(each, seed));
    assertThat(state.trials().getLast())
        .returns(true, StoredTrial::cutOff)
        .returns(Outcome.PASS, trial -> trial.trial().outcome());
  }

  @Test
  void a_machine_failure_ends_the_call_and_not_the_certification() {
    run().run(set, FIRST, this::simulate);
    assertThatThrownBy(() -> run().run(set, FIRST + 1, CertificationRunTest::fail))
        .isInstanceOf(IllegalStateException.class)
        .hasMessage(
            "could not run server-crashes with seed 6: the engine hung; repeat the command to"
                + " resume");
    assertThat(state.trials()).hasSize(1);

    run().run(set, FIRST + 1, CertificationRunTest::fail);
    assertThat(state.trials().getLast().trial())
        .returns(Outcome.INCONCLUSIVE, trial -> trial.outcome())
        .returns("The trial could not run: the engine hung", trial -> trial.words())
        .returns(Optional.of(Safety.UNKNOWN), trial -> trial.safety());
  }

  @Test
  void a_miss_counts_even_if_the_trial_failed_afterwards() {
    close();
    begin("1ms");
    run().run(set, FIRST, this::simulate);
    run()
        .run(
            set,
            FIRST + 1,
            (each, seed) -> {
              Path played = simulate(each, seed).folder();
              return new FinishedTrial(each, seed, played, Optional.empty(), "the engine hung");
            });
    assertThat(state.trials().getLast().trial())
        .returns(Outcome.FAIL, trial -> trial.outcome())
        .returns(true, trial -> trial.kept().isPresent());
  }

  @Test
  void nothing_begins_if_the_first_trial_cannot_run() {
    assertThatThrownBy(() ->
            run()
                .run(
                    set,
                    FIRST,
                    (each, seed) ->
                        new FinishedTrial(
                            each, seed, evidence(seed), Optional.empty(), "no engine")))
        .hasMessage("could not run the first trial: no engine");
    assertThat(state.trials()).isEmpty();
  }

  @Test
  void other_versions_refuse_to_go_on() throws IOException {
    run().run(set, FIRST, this::simulate);
    simulate(set, FIRST + 1);
    Path description = new RunFolder(evidence(FIRST + 1)).description();
    String text = Files.readString(description);
    Files.writeString(
        description, text.replaceFirst("(\"agent\" : \")([^\"]*\"[^}]*\"ordeal\")", "$1other $2"));
    assertThat(description).content().isNotEqualTo(text);
    assertThatThrownBy(() -> run().run(set, FIRST + 1, CertificationRunTest::refuse))
        .isInstanceOf(UnreadableEvidence.class)
        .hasMessageContaining("this trial ran with agent other ");
    assertThat(state.trials()).hasSize(1);
    run().run(set, FIRST + 1, this::simulate);
    assertThat(state.trials()).hasSize(2);
  }

  private static FinishedTrial refuse(TrialSet set, long seed) {
    throw new AssertionError("seed " + seed + " of " + set.name() + " is played again");
  }

  @Test
  void a_full_disk_uses_up_no_attempt() {
    run().run(set, FIRST, this::simulate);
    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(() ->
              run()
                  .run(
                      set,
                      FIRST + 1,
                      (_, seed) -> {
                        try {
                          cutOff(seed, 50);
                        } catch (IOException error) {
                          throw new UncheckedIOException(error);
                        }
                        throw FullDisk.in(new IOException("No space left on device")).orElseThrow();
                      }))
          .isInstanceOf(FullDisk.class);
    }

    run().run(set, FIRST + 1, this::simulate);

    assertThat(state.trials().getLast())
        .returns(false, StoredTrial::cutOff)
        .returns(Outcome.PASS, trial -> trial.trial().outcome());
  }
}
