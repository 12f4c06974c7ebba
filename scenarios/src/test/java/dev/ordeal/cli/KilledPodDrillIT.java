package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ordeal gets SIGKILL during a fault on Kubernetes. */
@Tag("container")
@Tag("full")
@Tag("alone")
class KilledPodDrillIT extends OnKubernetes {
  private static final Duration DEADLINE = Duration.ofSeconds(20);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "patroni | cut: { between: any-replica, and: everything-else, by: silence }",
        "patroni | cut-api: any-replica",
        "patroni | drain: any-replica",
        "patroni | power-off: any-replica",
        "patroni | kill: any-replica",
        "cloudnative-pg | stop-operator: {}"
      })
  void a_fault_ends_by_its_deadline_if_ordeal_is_killed(String namespace, String step)
      throws Exception {
    kubernetes.use(namespace, "synchronous");
    kubernetes.edit("deadline: 5m", "deadline: " + DEADLINE.toSeconds() + "s");
    String before = kubernetes.inventory(namespace);

    try (var ordeal = kubernetes.start("driller", drill(step + ", wait: 10m"))) {
      await()
          .atMost(RECOVERY)
          .until(() -> !ordeal.isAlive() || latestEvents().contains("SEEN_TO_BITE"));
      assertThat(ordeal.isAlive()).as(ordeal.printed()).isTrue();
      ordeal.kill();
    }

    assertThat(faultsInForce(namespace).isEmpty()).isEqualTo(step.startsWith("kill"));
    await()
        .atMost(DEADLINE.plusSeconds(15))
        .pollInterval(Duration.ofSeconds(2))
        .untilAsserted(() -> assertThat(faultsInForce(namespace)).isEmpty());
    kubernetes.shell("database synchronous $1", namespace);
    assertThat(kubernetes.ordeal("driller", 2, drill(step))).contains("an earlier drill has left");
    assertThat(kubernetes.ordeal("driller", 0, "undo", "environment.yaml"))
        .contains("undone: the tables", "Nothing is left");
    assertThat(kubernetes.inventory(namespace)).isEqualTo(before);
  }

  /**
   * A line for each stopped node, cordon, stopped operator, and pod that cannot reach the API
   * server.
   */
  private static String faultsInForce(String namespace) throws Exception {
    return kubernetes.shell(
        """
        docker ps --all --filter label=dev.ordeal.kubernetes=test --filter status=exited --format '{{.Names}}'
        cluster kubectl get nodes --field-selector spec.unschedulable=true -o name
        cluster kubectl get deployments -A -o 'jsonpath={.items[?(@.spec.replicas==0)].metadata.name}'
        for pod in $(cluster kubectl -n $1 get pods -o 'jsonpath={range .items[?(@.spec.ephemeralContainers)]}{.metadata.name} {end}'); do
          cluster kubectl -n $1 exec --request-timeout 2s $pod -c postgres -- bash -c \
            'timeout 1 bash -c ": <>/dev/tcp/$KUBERNETES_SERVICE_HOST/443" || hostname' 2>/dev/null || true
        done
        """,
        namespace);
  }
}
