package dev.ordeal.cli;

import static dev.ordeal.cli.TestKubernetes.CLOUDNATIVE_PG;
import static dev.ordeal.cli.TestKubernetes.PATRONI;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import dev.ordeal.analysis.Outage;
import dev.ordeal.analysis.Run;
import dev.ordeal.assess.Assessment;
import dev.ordeal.assess.failures.FailureResult;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.safety.RunSafety;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Patroni and CloudNativePG on a real Kubernetes with four nodes. */
@Tag("container")
@Tag("full")
@Tag("alone")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubernetesIT {
  private static final Duration RECOVERY = Duration.ofMinutes(8);
  private static final Duration DEADLINE = Duration.ofSeconds(20);
  private static final String ISOLATION =
      "cut: { between: leader, and: everything-else, by: silence }";

  @TempDir private static Path folder;

  private static TestKubernetes kubernetes;

  @BeforeAll
  static void start() throws Exception {
    kubernetes = new TestKubernetes(folder);
  }

  @AfterAll
  static void stop() throws Exception {
    kubernetes.close();
  }

  /** Prints the tables of the manual. */
  @ParameterizedTest
  @CsvSource({
    "patroni, asynchronous",
    "patroni, synchronous",
    "cloudnative-pg, asynchronous",
    "cloudnative-pg, synchronous"
  })
  void every_failure_takes_effect_and_is_undone(String namespace, String mode) throws Exception {
    kubernetes.use(namespace, mode);
    // By default, each restart of the primary would wait three minutes for Ordeal's sessions.
    kubernetes.shell(
        "[ $1 = patroni ] || cluster kubectl -n $1 patch cluster shop --type merge -p \"$2\"",
        namespace,
        "{\"spec\": {\"smartShutdownTimeout\": 20}}");
    String before = kubernetes.inventory(namespace);
    Path runs = folder.resolve(namespace + "-" + mode);

    String output;
    try (var ordeal =
        kubernetes.start(
            "driller",
            "assess",
            "environment.yaml",
            "--confirm=shop",
            "--rpo=1m",
            "--key=signer.pem",
            "--runs=" + runs)) {
      int exitCode = ordeal.await(TestKubernetes.LIMIT);
      output = ordeal.printed();
      System.out.println(output);
      assertThat(exitCode).isLessThan(2);
    }

    Path record = Path.of(output.replaceFirst("(?s).*drill record: (\\S+).*", "$1"));
    List<FailureResult> results = Assessment.read(record.resolveSibling("")).results();
    assertThat(results)
        .hasSize(namespace.equals(PATRONI) ? 11 : 12)
        .allSatisfy(result -> {
          assertThat(result.gap()).isEmpty();
          assertThat(result.exactOutage()).isPresent();
          assertThat(result.harms())
              .doesNotContain(
                  Harm.NO_WRITES, Harm.NOT_RECOVERED, Harm.TWO_PRIMARIES, Harm.LOST_WRITES);
        });
    Evidence powerLoss = new RunFolder(record.resolveSibling(results.getFirst().run())).read();
    assertThat(Outage.longest(Run.of(powerLoss)).orElseThrow().phases())
        .extracting(Outage.Part::name)
        .contains("detection", "promotion", "routing");
    assertThat(kubernetes.ordeal("driller", 0, "verify", record.toString(), "--key=signer.pub"))
        .contains("genuine");
    assertThat(kubernetes.inventory(namespace)).isEqualTo(before);
  }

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
          "cluster kubectl -n patroni delete pod $(database primary patroni); database synchronous patroni");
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
    kubernetes.edit("key: \"password\"", "key: wrong");
    assertThat(kubernetes.ordeal("driller", 2, drill("kill: leader")))
        .contains("the Job cannot start", "wrong");
    kubernetes.edit("system-identifier: \"7", "system-identifier: \"1");
    assertThat(kubernetes.ordeal("driller", 2, drill("kill: leader")))
        .contains("is another cluster");

    assertThat(kubernetes.inventory(PATRONI)).isEqualTo(before);
  }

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
                      + "{ expect: { streaming: 2 }, within: 2m }, wait: 6s"))) {
        loop.start();
        await()
            .atMost(RECOVERY)
            .pollInterval(Duration.ofMillis(500))
            .until(() -> !ordeal.isAlive() || latestEvents().contains("\"verb\":\"wait\""));
        outage = loop.stop();
        rows =
            kubernetes
                .shell(
                    "database sql patroni <<'END'\nselect format('select writer || '' '' || number from %I', relname) from pg_class where relname ~ '^ordeal.*_append$' \\gexec\nEND")
                .lines()
                .toList();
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

  /** CloudNativePG 1.30.2 promotes a replica while the old primary still serves its sessions. */
  @Test
  @Order(1)
  void two_primaries_behind_a_cut_of_a_node_are_named() throws Exception {
    kubernetes.use(CLOUDNATIVE_PG, "asynchronous", "1.30.2");
    String old = kubernetes.shell("database primary $1", CLOUDNATIVE_PG);

    String output = cutNodeOff();

    String next = kubernetes.shell("database primary $1", CLOUDNATIVE_PG);
    assertThat(output)
        .contains(
            String.join(" and ", new TreeSet<>(List.of(old, next)))
                + " committed writes at the same time")
        .containsPattern("writes lost [1-9]");
  }

  @Test
  @Order(2)
  void a_primary_that_stops_behind_a_cut_of_its_node_loses_writes_alone() throws Exception {
    kubernetes.use(CLOUDNATIVE_PG, "asynchronous");

    assertThat(cutNodeOff()).contains("split brain none").containsPattern("writes lost [1-9]");
  }

  /** The output, as one line without the borders of its table. */
  private static String cutNodeOff() throws Exception {
    kubernetes.edit(
        "isolate: on",
        "isolate: { run: cluster cut $ORDEAL_HOST, undo: cluster heal $ORDEAL_HOST }");
    String output =
        kubernetes.ordeal(
            "driller",
            1,
            "run",
            TestKubernetes.HOME + "/scenarios/kubernetes/node-cut-off.yaml",
            "--environment=environment.yaml",
            "--confirm=shop",
            "--key=signer.pem",
            "--runs=node-cut-off");
    System.out.println(output);
    return output.replaceAll("[\\s|]+", " ");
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

  private static String[] drill(String steps) throws Exception {
    kubernetes.shell("rm -rf latest");
    Files.writeString(
        folder.resolve("s.yaml"),
        "{ scenario: s, environment: three-nodes, offset: none, settle: 5m, workload: { writes: 50/s, beside-nodes: on }, steps: [%s], promises: { leaders-at-once: { at-most: 1 } } }"
            .formatted(steps));
    return new String[] {
      "run",
      "s.yaml",
      "--environment=environment.yaml",
      "--confirm=shop",
      "--key=signer.pem",
      "--runs=latest"
    };
  }

  private static Optional<Path> findLatestRun() throws IOException {
    try (var files = Files.walk(Files.createDirectories(folder.resolve("latest")))) {
      return files
          .filter(file -> file.endsWith("events.jsonl"))
          .map(file -> file.resolveSibling(""))
          .findFirst();
    }
  }

  private static Path latestRun() throws IOException {
    return findLatestRun().orElseThrow();
  }

  private static String latestEvents() throws IOException {
    Optional<Path> run = findLatestRun();
    return run.isEmpty() ? "" : Files.readString(run.get().resolve("events.jsonl"));
  }
}
