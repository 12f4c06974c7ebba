package dev.ordeal.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Event.KubernetesChange.Aspect;
import dev.ordeal.evidence.EvidenceBuilder;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** node1 fails at 5 s, node2 commits from 9 s, and writes resume at 12 s. */
class KubernetesPhasesTest {
  private final EvidenceBuilder run =
      new EvidenceBuilder()
          .leader(1, "node1")
          .add(change(1, Aspect.LEADER, "node1"))
          .add(change(1, Aspect.ENDPOINTS, "node1"))
          .appends("node1", 1_000, 5_000, 100, 1)
          .fault(5_000, 13_000, 1, "kill", "node1")
          .failing(5_000, 12_000, 100, ClientOutcome.DEFINITE)
          .add(
              new Event.CommitProbe(
                  9_000_000_000L, 8_990_000_000L, "node2", CommitResult.COMMITTED, Optional.of(2)))
          .appends("node2", 12_000, 14_000, 100, 100)
          .ended(14_000);

  @Test
  void an_operator_withdraws_the_primary_names_another_and_routes_to_it() {
    run.add(change(7_000, Aspect.LEADER))
        .add(change(8_000, Aspect.LEADER, "node2"))
        .add(change(11_000, Aspect.ENDPOINTS, "node2"));

    assertThat(phases())
        .containsExactly(
            "detection until 7",
            "election until 8",
            "promotion until 9",
            "routing until 11",
            "client until 12");
  }

  @Test
  void patroni_takes_the_endpoint_with_the_lock_before_it_promotes() {
    run.add(change(8_000, Aspect.LEADER, "node2")).add(change(8_000, Aspect.ENDPOINTS, "node2"));

    assertThat(phases())
        .containsExactly(
            "detection until 8", "promotion until 9", "routing until 9", "client until 12");
  }

  @Test
  void without_a_report_of_the_change_there_are_no_phases() {
    assertThat(phases()).isEmpty();
  }

  private List<String> phases() {
    return Outage.longest(Run.of(run.build())).orElseThrow().phases().stream()
        .map(part -> part.name() + " until " + part.toNs() / 1_000_000_000)
        .toList();
  }

  private static Event change(long atMs, Aspect aspect, String... nodes) {
    return new Event.KubernetesChange(atMs * 1_000_000, aspect, "shop", List.of(nodes), "");
  }
}
