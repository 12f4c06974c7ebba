package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.language.Scenario;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Fast failover with a timeout of 200 ms, in simulation. */
final class ShortFastFailoverTest {
  private static void holds(String step, String promise, long seed) {
    Scenario scenario =
        SimulatedRun.written(
            """
            scenario: a short timeout
            environment:
              based-on: three-nodes-fast-failover
              agent: { configuration: { fast_failover: true, fast_failover_timeout: 200ms } }
            workload: { writes: 20/s }
            steps:
              - %s
              - after: 3s
                expect: { writes: flowing }
                within: 10s
            promises: { %s }
            """
                .formatted(step, promise));
    assertThat(Judgement.of(scenario, SimulatedRun.run(scenario, seed)).surprises()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void a_crashed_server_is_restarted_in_place(long seed) {
    holds("kill: { server: leader }", "leader-changes: { exactly: 0 }", seed);
  }

  /** A member's share of {@code retry_timeout} is 3.3 s. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void a_failover_does_not_wait_for_a_member_of_the_store_that_failed_too(long seed) {
    holds("power-off: [leader, dcs-leader]", "writes-out: { at-most: 3.3s }", seed);
  }
}
