package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.assess.advice.ClusterSettings;
import dev.ordeal.assess.input.ClusterFacts;
import dev.ordeal.assess.input.ReportedCluster;
import dev.ordeal.assess.input.Subject;
import dev.ordeal.containers.Environments;
import dev.ordeal.environment.plan.Drafts;
import dev.ordeal.environment.plan.DynamicConfiguration;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.live.existing.PatroniApi;
import dev.ordeal.world.RealWorld;
import dev.ordeal.yaml.Problems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("container")
@Tag("full")
class ReportedClusterIT {
  private static final String ENVIRONMENT =
      """
      nodes: 3
      store: { members: 1 }
      replication: { mode: synchronous }
      agent:
        kind: patroni
        ttl: 23s
        loop-wait: 2s
        retry-timeout: 4s
        tags: { node3: { nofailover: true } }
      """;

  @TempDir private Path folder;
  @TempDir private Path result;

  @Test
  void a_real_patroni_reports_the_cluster_that_was_started() throws Exception {
    var problems = new Problems();
    EnvironmentPlan plan =
        Drafts.read(Files.writeString(folder.resolve("shop.yaml"), ENVIRONMENT), problems)
            .orElseThrow(() -> new AssertionError(problems.inOrder().toString()));
    try (var environment = Environments.of(plan, RealWorld.of(1))) {
      environment.start();
      String address =
          environment.access().endpoints().stream()
              .filter(endpoint -> endpoint.service().equals("REST API"))
              .findFirst()
              .orElseThrow()
              .address();
      var api = new PatroniApi(address.contains("://") ? address : "http://" + address);

      var cluster = new ReportedCluster(api.url(), api::get);
      Subject subject =
          cluster
              .subject(cluster.files(List.of(), problems), ClusterFacts.UNKNOWN, result, problems)
              .orElseThrow(() -> new AssertionError(problems.inOrder().toString()));

      assertThat(subject.plan().nodes()).hasSize(3);
      assertThat(DynamicConfiguration.of(subject.plan(), Map.of()))
          .containsAllEntriesOf(
              Map.of("ttl", 23L, "loop_wait", 2L, "retry_timeout", 4L, "synchronous_mode", true));
      assertThat(new ClusterSettings(subject).isOn("postgresql.parameters.wal_log_hints")).isTrue();
      assertThat(subject.environment()).content().containsPattern("node3:\\s+nofailover: true");
      assertThat(environment.versions().values())
          .anyMatch(version -> version.contains(subject.facts().patroniVersion().orElseThrow()))
          .anyMatch(
              version -> version.contains(subject.facts().postgresqlVersion().orElseThrow() + "."));
    }
  }
}
