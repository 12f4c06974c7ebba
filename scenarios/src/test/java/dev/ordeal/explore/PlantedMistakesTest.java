package dev.ordeal.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.simulation.mistakes.PlantedBug;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Each planted mistake breaks a promise of its stored schedule, and the correct agent keeps it. A
 * change of the agent's timing can move the critical instant to another seed, so the following
 * seeds count too; the result is the same in every run.
 */
@Tag("full")
class PlantedMistakesTest {
  private static final int SEEDS = 40;

  /** No known schedule exposes stale reads; {@code ConsulStoreTest} checks the requests instead. */
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "READS_FROM_ANY_CONSUL_SERVER")
  void is_caught_by_its_stored_schedule(PlantedBug mistake) {
    StoredSchedule stored = StoredSchedule.of(mistake);

    OptionalLong seed =
        LongStream.range(stored.seed(), stored.seed() + SEEDS)
            .filter(each -> stored.isBroken(each, Set.of(mistake)))
            .findFirst();

    assertThat(seed)
        .as(
            "a seed that breaks %s; PlantedMistakesExplored stores a new schedule",
            stored.promise())
        .isPresent();
    assertThat(stored.isKeptByCorrectAgent(seed.orElseThrow()))
        .as("held without the mistake")
        .isTrue();
  }
}
