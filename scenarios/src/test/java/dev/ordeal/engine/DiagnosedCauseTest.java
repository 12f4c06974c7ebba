package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.Range;
import dev.ordeal.evidence.Reach;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The diagnosis names what the operator or the configuration caused. */
class DiagnosedCauseTest {

  @TempDir Path folder;

  private String words(String tags, String promise, EvidenceBuilder run) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("it.yaml"),
            """
            scenario: it
            environment: { based-on: three-nodes, agent: { tags: { %s } } }
            workload: { writes: 100/s }
            steps:
              - power-off: leader
            promises:
              %s
            """
                .formatted(tags, promise));
    return Judgement.of(ScenarioReader.read(file, new Problems()).orElseThrow(), run.build())
        .verdicts()
        .get(1)
        .words();
  }

  private String withoutElection(String tags) throws IOException {
    var run =
        new EvidenceBuilder()
            .leader(1, "node1")
            .appends("node1", 10, 5_000, 10, 1)
            .fault(5_000, 15_000, 1, "power-off", "node1")
            .leader(6_000, "")
            .failing(5_000, 15_000, 10, ClientOutcome.DEFINITE)
            .replicaStatus("node2", 5_000, 15_000, 200)
            .replicaStatus("node3", 5_000, 15_000, 200)
            .ended(15_000);
    for (long at = 5_000_000_000L; at < 15_000_000_000L; at += 200_000_000) {
      run.add(new Event.StoreProbe(at, at, "etcd1", Reach.ANSWERED));
    }
    return words(tags, "writes-out: { at-most: 2s }", run);
  }

  @Test
  void agents_are_not_blamed_for_obeying_their_tags() throws IOException {
    assertThat(withoutElection("node2: { nofailover: true }, node3: { failover_priority: 0 }"))
        .contains("`nofailover`", "node2, node3")
        .doesNotContain("Failed part");
    assertThat(withoutElection("node2: { nofailover: true }"))
        .contains("Failed part: the agent of node3;");
  }

  /** Clients are served only now and then while the writes that will be lost are acknowledged. */
  private static EvidenceBuilder losing() {
    return new EvidenceBuilder()
        .leader(1, "node1")
        .commits("node1", 0, 5_000, CommitResult.COMMITTED, 1)
        .appends("node1", 10, 2_000, 10, 1)
        .appends("node1", 2_000, 5_000, 1_000, 1)
        .failing(2_005, 5_000, 10, ClientOutcome.INDEFINITE)
        .fault(5_000, 12_000, 1, "power-off", "node1")
        .leader(7_000, "")
        .leader(9_000, "node3")
        .rows(13_000, "node3", "w1", new Range(0, 1_990))
        .ended(14_000);
  }

  private String loss(EvidenceBuilder run) throws IOException {
    return words("", "acknowledged-writes-lost: { at-most: 0 }", run);
  }

  @Test
  void a_loss_is_not_explained_by_clients_that_were_not_served() throws IOException {
    assertThat(loss(losing())).contains("3 acknowledged writes").doesNotContain("not served");
  }

  @Test
  void a_loss_names_the_forced_failover_that_followed_it() throws IOException {
    assertThat(loss(losing().fault(8_000, 9_100, 2, "failover", "node3")))
        .contains("A failover to node3 was forced at 8.000 s")
        .doesNotContain("which part failed");
    assertThat(loss(losing().refused(8_000, 2, "failover", "node3"))).doesNotContain("forced");
    assertThat(loss(losing().fault(10_000, 10_100, 2, "failover", "node3")))
        .doesNotContain("forced");
  }
}
