package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A result says what its run did not show. By default, the cluster cannot fail over. */
class QualifiedResultTest {
  private static final String WRITES = "writes: 50/s";
  private static final String ONE_MINUTE = "writes-out: { at-most: 60s }";

  @TempDir Path folder;
  private String environment = "agent: { tags: { node2: { nofailover: true } } }";

  @ParameterizedTest
  @ValueSource(strings = {"power-off: leader, wait: 10s", "power-off: leader", "kill: proxy"})
  void an_outage_that_the_final_healing_ended_is_a_lower_limit(String steps) throws IOException {
    Called called = simulate(WRITES, steps, ONE_MINUTE);
    assertThat(called.exitCode()).as(called.error()).isEqualTo(3);
    assertThat(called.output())
        .containsPattern("writes out +at least.*writes resumed only after")
        .containsPattern("writes-out .* inconclusive .* writes out at least");
    assertThat(page()).content().contains("<header class=\"inconclusive\">");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "power-off: leader, { after: 3s, start: the-powered-off }",
        "power-off: any-replica",
        "kill: { server: leader }, wait: 1s, { expect: { writes: flowing }, within: 20s }"
      })
  void an_outage_that_a_step_or_the_cluster_ended_is_measured(String steps) throws IOException {
    assertThat(simulate(WRITES, steps, ONE_MINUTE).output()).contains("Every promise held.");
  }

  @ParameterizedTest
  @CsvSource({"synchronous, Every promise held.", "strict, writes-out: inconclusive"})
  void after_a_failover_the_healing_matters_only_if_the_old_primary_is_needed(
      String mode, String result) throws IOException {
    environment = "replication: { mode: " + mode + " }";
    String steps = "power-off: leader, { expect: { leader: another-node }, within: 40s }";
    assertThat(simulate(WRITES, steps, ONE_MINUTE).output()).contains(result);
  }

  @Test
  void an_unobserved_fact_is_not_green_and_has_no_figure() throws IOException {
    Path metrics = folder.resolve("metrics");
    Called called =
        simulate(
            "",
            "kill: any-replica",
            "leaders-at-once: { at-most: 1 }",
            "--metrics=" + metrics,
            "--junit-xml=" + folder.resolve("junit"));
    assertThat(called.output()).containsPattern("held, but it is unknown .* whether acknowledged");
    assertThat(page()).content().contains("<header class=\"inconclusive\">");
    assertThat(folder.resolve("junit")).content().contains("<skipped message=\"not observed: ");
    assertThat(metrics)
        .content()
        .contains("fact=\"lost_writes\"} 1", "fact=\"primaries\"} 0", "ordeal_safety_primaries{")
        .doesNotContain("ordeal_safety_lost_writes");
  }

  @Test
  void a_skipped_step_was_not_tested() throws IOException {
    assertThat(simulate(WRITES, "kill: any-replica, stop: another-replica", ONE_MINUTE).output())
        .containsPattern("not tested +the skipped step `stop another-replica`;");
  }

  @Test
  void several_scenarios_explain_what_broke_and_list_what_was_skipped() throws IOException {
    Called called =
        simulate(
            WRITES,
            "maintenance: on, kill: proxy, wait: 5s",
            "writes-out: { at-most: 1s }",
            "mixed/mixed-failsafe");
    assertThat(called.output())
        .containsPattern("s, writes-out: broken.*Failed part: the proxy.*elsewhere: `maintenance`");
    assertThat(page()).content().containsPattern("(?s)<dt>skipped</dt>.{0,50}mixed-failsafe");
    assertThat(Called.with("judge", page().resolveSibling("").toString(), "--json").output())
        .contains("mixed-failsafe");
  }

  private Called simulate(String workload, String steps, String promises, String... more)
      throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("s.yaml"),
            """
            scenario: s
            environment: { based-on: three-nodes, nodes: 2, %s }
            first-leader: node1
            missing-target: skip
            workload: { %s }
            steps: [%s]
            promises: { %s }
            """
                .formatted(environment, workload, steps, promises));
    return Called.with(
        Stream.concat(
                Stream.of(
                    "run",
                    "--world=simulated",
                    "--seed=1",
                    "--runs=" + folder.resolve("runs"),
                    file.toString()),
                Stream.of(more))
            .toArray(String[]::new));
  }

  private Path page() throws IOException {
    try (var runs = Files.list(folder.resolve("runs"))) {
      return runs.findFirst().orElseThrow().resolve("page.html");
    }
  }
}
