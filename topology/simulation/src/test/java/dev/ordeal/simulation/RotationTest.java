package dev.ordeal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RotationTest {
  private static final List<String> CASES = List.of("a", "b", "c", "d", "e");

  @Test
  void any_consecutive_seeds_take_each_case_in_turn() {
    for (long first : List.of(0L, 3L, 999_999_999_999_999_990L)) {
      assertThat(
              LongStream.range(first, first + 3)
                  .boxed()
                  .flatMap(seed -> Rotation.of(CASES, 2, seed).stream()))
          .hasSize(6)
          .containsAll(CASES);
    }
  }

  @Test
  void no_case_runs_twice_with_one_seed() {
    assertThat(Rotation.of(CASES, 9, 1)).containsExactlyInAnyOrderElementsOf(CASES);
    assertThat(Rotation.of(List.of(), 2, 1)).isEmpty();
  }
}
