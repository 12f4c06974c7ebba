package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.LeaderWhenPossible;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.evidence.ElectionFacts;
import dev.ordeal.evidence.ElectionFacts.State;
import dev.ordeal.evidence.Event;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The steps and samples that version 4 of the generator relies on have their effect. */
class CalmSchedulesTest {
  private static final long SECOND = 1_000_000_000;
  private static final SequencedMap<String, Object> SAMPLED =
      group(LeaderWhenPossible.PROMISE, group("within", "25s"));
  private static final DraftStep REMEMBER =
      DraftStep.once(Duration.ZERO, "remember", group("old", "leader"));

  private static DraftScenario draft(StoreKind store, DraftStep... steps) {
    var environment = new DraftEnvironment("three-nodes-quorum", Optional.of(store));
    return new DraftScenario(
        "a test", "Of steps.", environment, group("writes", "10/s"), List.of(steps), SAMPLED);
  }

  private static ScheduleRun run(DraftStep... steps) {
    return ScheduleRun.of(draft(StoreKind.DEFAULT, steps), 1, Set.of());
  }

  /** The samples during the steps. */
  private static List<Event.ElectionSample> samples(ScheduleRun run) {
    return run.events().stream()
        .filter(Event.ElectionSample.class::isInstance)
        .map(Event.ElectionSample.class::cast)
        .filter(sample -> sample.atNs() >= run.timeline().faultsFrom())
        .filter(sample -> sample.atNs() < run.timeline().stepsEnded().getLast())
        .toList();
  }

  @ParameterizedTest
  @EnumSource
  void samples_show_the_keys_and_the_nodes_without_changing_the_run(StoreKind store) {
    DraftScenario draft =
        draft(store, ElectionSteps.isolation(Duration.ZERO, "leader"), DraftStep.waiting(15));
    ScheduleRun sampled = ScheduleRun.of(draft, 1, Set.of());
    ScheduleRun plain =
        ScheduleRun.of(
            draft.withPromises(group("leaders-at-once", group("at-most", 1))), 1, Set.of());

    assertThat(sampled.keeps(LeaderWhenPossible.PROMISE)).isTrue();
    assertThat(sampled.events().stream().filter(event -> !(event instanceof Event.ElectionSample)))
        .isEqualTo(plain.events());
    ElectionFacts first = samples(sampled).getFirst().facts();
    assertThat(first.settings().synchronous()).isTrue();
    assertThat(first.keys().orElseThrow().syncStandbys()).hasSize(2);
    assertThat(first.keys().orElseThrow().quorum()).isEqualTo(1);
    assertThat(samples(sampled).getLast().facts().nodes())
        .extracting(ElectionFacts.Node::state)
        .containsExactlyInAnyOrder(State.ABSENT, State.READY, State.READY);
  }

  @Test
  void a_scheduled_switchover_happens_when_it_is_due() {
    ScheduleRun run =
        run(
            ScheduledOperations.step(
                "switchover", group("to", "any-replica"), Duration.ofSeconds(6)),
            DraftStep.waiting(10));
    long askedNs = run.timeline().stepsEnded().getFirst();

    assertThat(run.events())
        .filteredOn(event -> event instanceof Event.LeaderKeyChanged && event.atNs() > askedNs)
        .isNotEmpty()
        .allSatisfy(
            change -> assertThat(change.atNs() - askedNs).isBetween(6 * SECOND, 9 * SECOND));
  }

  @Test
  void a_scheduled_restart_happens_when_it_is_due() {
    ScheduleRun run =
        run(
            ScheduledOperations.step("restart-server", "leader", Duration.ofSeconds(6)),
            DraftStep.waiting(10));
    long askedNs = run.timeline().stepsEnded().getFirst();

    assertThat(run.events())
        .filteredOn(event -> event instanceof Event.ServerSample sample && sample.role().isEmpty())
        .isNotEmpty()
        .allSatisfy(down -> assertThat(down.atNs() - askedNs).isBetween(6 * SECOND, 9 * SECOND));
  }

  @Test
  void no_primary_runs_while_starts_and_promotions_are_refused() {
    ScheduleRun run =
        run(
            REMEMBER,
            ElectionSteps.refusal("every-node", "promotions"),
            ElectionSteps.refusal("$old", "starts"),
            DraftStep.once(Duration.ZERO, "kill", group("server", "$old")),
            DraftStep.once(Duration.ofSeconds(3), "power-off", "$old"),
            DraftStep.waiting(12));

    assertThat(samples(run).stream().skip(1))
        .isNotEmpty()
        .allMatch(sample -> sample.facts().primaries().isEmpty());
    assertThat(run.broken()).isEmpty();
  }
}
