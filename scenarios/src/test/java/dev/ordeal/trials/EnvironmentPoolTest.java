package dev.ordeal.trials;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Outcome;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.world.RealWorld;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnvironmentPoolTest {
  private final List<String> calls = new CopyOnWriteArrayList<>();

  @TempDir Path folder;
  private Scenario plain;
  private Scenario otherPlan;

  @BeforeEach
  void read() throws IOException {
    plain = scenario("three-nodes", "wait: 1s");
    otherPlan = scenario("{ based-on: three-nodes, nodes: 2 }", "wait: 1s");
  }

  @Test
  void without_reuse_each_trial_gets_a_new_environment() {
    run(Reuse.NOTHING, Outcome.PASS, plain, plain);

    assertThat(calls).containsExactly("start", "close", "start", "close");
  }

  @Test
  void containers_are_recycled_until_the_plan_changes() {
    run(Reuse.CONTAINERS, Outcome.PASS, plain, plain, otherPlan);

    assertThat(calls).containsExactly("start", "recycle", "close", "start", "close");
  }

  @Test
  void a_cluster_serves_twenty_trials() {
    List<Boolean> warm =
        run(Reuse.CLUSTER, Outcome.PASS, Collections.nCopies(41, plain).toArray(Scenario[]::new));

    assertThat(IntStream.range(0, 41).filter(i -> !warm.get(i))).containsExactly(0, 20, 40);
    assertThat(calls).containsOnlyOnce("start").contains("endSessions", "prepareNextTrial");
  }

  @Test
  void a_cluster_is_not_used_again_unless_its_trial_passed_and_changed_nothing()
      throws IOException {
    Scenario changing = scenario("three-nodes", "reconfigure: { maximum_lag_on_failover: 1 }");

    assertThat(run(Reuse.CLUSTER, Outcome.FAIL, plain, plain)).containsExactly(false, false);
    assertThat(run(Reuse.CLUSTER, Outcome.INCONCLUSIVE, plain, plain)).containsOnly(false);
    assertThat(run(Reuse.CLUSTER, Outcome.PASS, plain, changing, plain, otherPlan))
        .containsExactly(false, true, false, false);
  }

  @Test
  void a_soak_test_keeps_its_environment_and_its_sessions_whatever_happened() {
    run(Reuse.EVERYTHING, Outcome.FAIL, plain, otherPlan);

    assertThat(calls).containsExactly("start", "prepareNextTrial", "close");
  }

  @Test
  void an_assessment_goes_on_with_a_cluster_that_has_settled_after_a_broken_promise() {
    assertThat(run(Reuse.SETTLED_CLUSTER, Outcome.FAIL, plain, plain)).containsExactly(false, true);
    assertThat(run(Reuse.SETTLED_CLUSTER, Outcome.INCONCLUSIVE, plain, plain))
        .containsExactly(false, false);
  }

  /**
   * Returns for each trial whether it got the cluster of the one before. An inconclusive one has
   * not settled.
   */
  private List<Boolean> run(Reuse reuse, Outcome outcome, Scenario... scenarios) {
    List<Boolean> warm = new ArrayList<>();
    try (var pool = new EnvironmentPool(RealWorld.of(1), reuse, this::recordingCalls)) {
      for (Scenario scenario : scenarios) {
        EnvironmentPool.Lease lease = pool.lease(scenario);
        lease.preparation().prepare(lease.environment());
        warm.add(lease.preparation().isClusterWarm());
        pool.recorded(scenario);
        pool.judged(outcome, outcome != Outcome.INCONCLUSIVE);
      }
    }
    return warm;
  }

  private Environment recordingCalls(EnvironmentPlan plan) {
    return (Environment)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Environment.class},
            (_, method, _) ->
                switch (method.getName()) {
                  case "plan" -> plan;
                  case "isReusable" -> true;
                  default -> calls.add(method.getName());
                });
  }

  private Scenario scenario(String environment, String step) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("scenario.yaml"),
            """
            scenario: one step
            environment: %s
            workload: { writes: 20/s }
            steps:
              - %s
            promises: { leaders-at-once: { at-most: 1 } }
            """
                .formatted(environment, step));
    return ScenarioReader.read(file, new Problems()).orElseThrow();
  }
}
