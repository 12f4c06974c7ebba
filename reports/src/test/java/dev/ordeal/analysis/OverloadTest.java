package dev.ordeal.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.Phase;
import dev.ordeal.evidence.Reach;
import dev.ordeal.evidence.RunDescription;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

public class OverloadTest {
  private static final long MS = 1_000_000;

  /** A run in containers in which every fifth answer of node2 takes 81 ms, the others 1 ms. */
  public static EvidenceBuilder overloaded() {
    return answers(inContainers(), 1, 81, Reach.ANSWERED);
  }

  /** A run in containers whose machine loses {@code stolenMs} of a second in which it has work. */
  public static EvidenceBuilder stolen(long fromMs, long stolenMs) {
    return inContainers()
        .add(
            new Event.CpuStolen(
                20_000 * MS,
                fromMs * MS,
                (fromMs + 1000) * MS,
                stolenMs * MS,
                (1000 - stolenMs) * MS));
  }

  /** Moves a run into containers, on CPUs that are busy for {@code percent} of it. */
  public static EvidenceBuilder busy(EvidenceBuilder run, long percent) {
    return inContainers(run)
        .add(new Event.CpuLoad(20_000 * MS, percent * 400 * MS, (100 - percent) * 400 * MS));
  }

  private static EvidenceBuilder inContainers() {
    return inContainers(new EvidenceBuilder());
  }

  private static EvidenceBuilder inContainers(EvidenceBuilder run) {
    return run.run(r ->
        new RunDescription(
            r.schema(),
            r.scenario(),
            r.scenarioFile(),
            r.scenarioSha256(),
            r.incident(),
            r.environment(),
            r.agent(),
            "containers",
            r.seed(),
            r.startedAt(),
            r.nodes(),
            r.storeMembers(),
            r.proxies(),
            r.synchronousStandbys(),
            r.balance(),
            r.agentTiming(),
            r.versions(),
            r.machine(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
  }

  private static EvidenceBuilder answers(
      EvidenceBuilder run, long usualMs, long fifthMs, Reach fifth) {
    run.phase(0, Phase.WARM_UP);
    for (int i = 0; i < 100; i++) {
      boolean isFifth = i % 5 == 0;
      long sentNs = i * 100 * MS;
      run.add(
          new Event.ServerSample(
              sentNs + (isFifth ? fifthMs : usualMs) * MS,
              sentNs,
              "node2",
              isFifth ? fifth : Reach.ANSWERED,
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty()));
    }
    return run;
  }

  private static Optional<Overload> of(EvidenceBuilder run) {
    return Overload.of(Run.of(run.build()));
  }

  @Test
  void slow_answers_of_a_server_without_a_fault_show_an_overload() {
    assertThat(of(overloaded()).orElseThrow().explanation())
        .contains("waited 80 ms or more", "more CPUs");
  }

  @Test
  void a_distant_engine_is_no_overload() {
    assertThat(of(answers(inContainers(), 60, 81, Reach.ANSWERED))).isEmpty();
  }

  @Test
  void a_server_under_a_fault_and_timeouts_do_not_count() {
    assertThat(of(overloaded().fault(0, 100, 1, "slow-disk", "node2"))).isEmpty();
    assertThat(of(overloaded().fault(0, 100, 1, "slow-disk", "node1"))).isPresent();
    assertThat(of(answers(inContainers(), 1, 500, Reach.SILENT))).isEmpty();
  }

  @Test
  void saturated_cpus_are_an_overload_although_the_servers_answer_quickly() {
    Overload overload = of(busy(99)).orElseThrow();

    assertThat(overload.explanation()).startsWith("The CPUs were busy for 99 % of the run.");
    assertThat(overload.mayExplain(3_096 * MS, Duration.ofSeconds(2))).isTrue();
    assertThat(overload.mayExplain(4_001 * MS, Duration.ofSeconds(2))).isFalse();
    assertThat(overload.mayExplain(35_001 * MS, Duration.ofSeconds(30))).isFalse();
    assertThat(of(busy(90))).isPresent();
    assertThat(of(busy(89))).isEmpty();
  }

  private static EvidenceBuilder busy(long percent) {
    return busy(answers(new EvidenceBuilder(), 1, 2, Reach.ANSWERED), percent);
  }

  @Test
  void a_simulation_has_no_overload() {
    assertThat(of(answers(new EvidenceBuilder(), 1, 81, Reach.ANSWERED))).isEmpty();
  }

  @Test
  void steal_time_during_the_steps_is_an_overload() {
    assertThat(of(stolen(6_000, 500).phase(5_000, Phase.FAULTS)).orElseThrow().explanation())
        .contains("hypervisor withheld the CPUs for 500 ms");
    assertThat(of(stolen(6_000, 50).phase(5_000, Phase.FAULTS))).isEmpty();
    assertThat(of(stolen(3_000, 500).phase(5_000, Phase.FAULTS))).isEmpty();
  }
}
