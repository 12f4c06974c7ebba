package dev.ordeal.cli;

import static dev.ordeal.cli.TestKubernetes.PATRONI;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import dev.ordeal.analysis.Outage;
import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.safety.RunSafety;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Observations, refusals, shards, and the agreement of the figures with those of psql. */
@Tag("container")
@Tag("full")
@Tag("alone")
class KubernetesUseIT extends OnKubernetes {
  @Test
  void an_observation_needs_no_right_to_delete_and_follows_a_new_pod() throws Exception {
    kubernetes.use(PATRONI, "synchronous");
    String before = kubernetes.inventory(PATRONI);

    try (var ordeal =
        kubernetes.start(
            "observer",
            Stream.concat(Stream.of("observe"), TestKubernetes.target(PATRONI))
                .toArray(String[]::new))) {
      ordeal.awaitPrinted("watching", RECOVERY);
      kubernetes.shell(
          "cluster kubectl -n patroni delete pod $(database primary patroni); database synchronous"
              + " patroni");
      ordeal.interrupt();
      assertThat(ordeal.await(RECOVERY)).as(ordeal.printed()).isZero();
      assertThat(ordeal.printed()).contains("Every promise held").doesNotContain("warning");
    }

    assertThat(kubernetes.inventory(PATRONI)).isEqualTo(before);
  }

  @Test
  void a_fault_that_rights_or_policies_forbid_is_refused_before_any_change() throws Exception {
    kubernetes.use(PATRONI, "synchronous");
    String before = kubernetes.inventory(PATRONI);

    assertThat(kubernetes.ordeal("observer", 2, drill("stop: leader")))
        .contains("`stop` is refused: you may not delete pods");
    kubernetes.shell(
        "cluster kubectl label namespace patroni pod-security.kubernetes.io/enforce=baseline");
    try {
      assertThat(kubernetes.ordeal("driller", 2, drill(ISOLATION)))
          .contains("`isolate` is refused", "violates PodSecurity", "NET_ADMIN");
    } finally {
      kubernetes.shell(
          "cluster kubectl label namespace patroni pod-security.kubernetes.io/enforce-");
    }
    assertThat(
            kubernetes.ordeal("observer", 2, "observe", "kubernetes:patroni/shpo", "--image=none"))
        .contains("the namespace has shop");

    kubernetes.edit("key: \"password\"", "key: wrong");
    assertThat(kubernetes.ordeal("driller", 2, drill("kill: leader")))
        .contains("the Job cannot start", "wrong");
    kubernetes.edit("system-identifier: \"7", "system-identifier: \"1");
    assertThat(kubernetes.ordeal("driller", 2, drill("kill: leader")))
        .contains("is another cluster");

    assertThat(kubernetes.inventory(PATRONI)).isEqualTo(before);
  }

  @Test
  void outages_and_losses_agree_with_psql() throws Exception {
    kubernetes.use(PATRONI, "asynchronous");
    kubernetes.shell("cluster load ordeal/postgres:local control");
    var loop = new PsqlLoop(kubernetes, PATRONI);
    List<String> steps =
        List.of(
            "switchover: {}",
            "stop: leader",
            "kill: { server: leader }",
            "drain: leader",
            ISOLATION);

    for (String step : steps) {
      double outage;
      List<String> rows;
      try (var ordeal =
          kubernetes.start(
              "driller",
              drill(
                  step
                      + ", { after: 2s, expect: { writes: flowing }, within: 2m }, "
                      + (step.startsWith("switchover") ? "" : "heal: everything, ")
                      + "{ expect: { streaming: 2 }, within: 2m }, wait: 15s"))) {
        loop.start();
        await()
            .atMost(RECOVERY)
            .pollInterval(Duration.ofMillis(500))
            .until(() -> !ordeal.isAlive() || latestEvents().contains("\"verb\":\"wait\""));
        rows =
            kubernetes
                .shell(
                    "database sql patroni <<'END'\n"
                        + "select format('select writer || '' '' || number from %I', relname) from"
                        + " pg_class where relname ~ '^ordeal.*_append$' \\gexec\n"
                        + "END")
                .lines()
                .toList();
        assertThat(rows).as("the rows are read before Ordeal drops its tables").isNotEmpty();
        outage = loop.stop();
        assertThat(ordeal.await(RECOVERY)).as(ordeal.printed()).isZero();
      }

      Evidence evidence = new RunFolder(latestRun()).read();
      long copiedNs =
          evidence
              .of(Event.StepStarted.class)
              .filter(each -> each.verb().equals(Optional.of("wait")))
              .findFirst()
              .orElseThrow()
              .atNs();
      Set<String> present = Set.copyOf(rows);
      long missing =
          evidence
              .of(Event.ClientOperation.class)
              .filter(each ->
                  each.kind() == OperationKind.APPEND
                      && each.outcome() == ClientOutcome.OK
                      && each.atNs() < copiedNs)
              .filter(each -> !present.contains(each.key() + " " + each.value().orElseThrow()))
              .count();
      double measured = Outage.longest(Run.of(evidence)).orElseThrow().lengthNs() / 1e9;
      double lost = RunSafety.of(evidence, List.of()).lostWrites().value().orElseThrow();
      System.out.printf(
          "%s: %.2f s and %.0f lost; psql: %.2f s and %d missing%n",
          step, measured, lost, outage, missing);
      // The resolution of the loop is its timeout of 2 s, and the time that psql needs to start.
      assertThat(measured).as(step).isCloseTo(outage, within(2.5));
      assertThat(lost).as(step).isEqualTo((double) missing);
      assertThat(missing > 0 || !step.equals(ISOLATION))
          .as("clients beside the isolated primary lose writes")
          .isTrue();
    }
  }

  @Test
  void the_shards_of_an_indexed_job_merge_into_a_certificate() throws Exception {
    String output =
        kubernetes.shell(
            """
            cluster kubectl create namespace shards
            trap 'cluster kubectl delete namespace shards --wait=false' EXIT
            echo '{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: certification },
              spec: { storageClassName: local, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }' |
              sed '1i ---' | cluster kubectl -n shards create -f -
            sed 's/99%/80%/; s/5s/8s/' "$HOME_OF_ORDEAL/scenarios/objectives/power-loss.yaml" >objective.yaml
            cluster kubectl -n shards create configmap objective --from-file objective.yaml
            sed -E 's|image: .*|image: ordeal/job:local|; s/^( *completions:).*/\\1 2/; s|/20|/2|' \
              "$HOME_OF_ORDEAL/scenarios/objectives/ci/kubernetes-simulated.yml" | cluster kubectl -n shards create -f -
            cluster kubectl -n shards wait --timeout 3m --for condition=Complete job/certify || { cluster kubectl -n shards logs job/certify; exit 1; }
            volume=$(cluster kubectl -n shards get persistentvolumeclaim certification -o 'jsonpath={.spec.volumeName}')
            docker exec ordeal-kubernetes-${volume%-*} tar -c -C /var/lib/volumes/${volume#*-} . | tar -x --no-same-owner --one-top-level=shards
            """);

    assertThat(
            kubernetes.ordeal(
                "observer",
                0,
                "merge",
                "shards/shard-0",
                "shards/shard-1",
                "--into=merged",
                "--key=signer.pem"))
        .as(output)
        .contains("certificate");
  }
}
