package dev.ordeal.cli;

import static dev.ordeal.cli.TestKubernetes.PATRONI;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.analysis.Outage;
import dev.ordeal.analysis.Run;
import dev.ordeal.assess.Assessment;
import dev.ordeal.assess.failures.FailureResult;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.simulation.Rotation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** The base of the tests on a real Kubernetes with four nodes. */
abstract class OnKubernetes {

  private static final boolean HAS_CGROUP_V1 = Files.isDirectory(Path.of("/sys/fs/cgroup/memory"));
  static final Duration RECOVERY = Duration.ofMinutes(8);
  static final String ISOLATION = "cut: { between: leader, and: everything-else, by: silence }";

  @TempDir static Path folder;

  static TestKubernetes kubernetes;

  @BeforeAll
  static void start() throws Exception {
    assumeTrue(HAS_CGROUP_V1, "the test cluster needs cgroup v1");
    kubernetes = new TestKubernetes(folder);
  }

  @AfterAll
  static void stop() throws Exception {
    if (HAS_CGROUP_V1) {
      kubernetes.close();
    }
  }

  static String[] drill(String steps) throws Exception {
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

  static Path latestRun() throws IOException {
    return findLatestRun().orElseThrow();
  }

  static String latestEvents() throws IOException {
    Optional<Path> run = findLatestRun();
    return run.isEmpty() ? "" : Files.readString(run.get().resolve("events.jsonl"));
  }

  /** Each run of the full tier has one of them. */
  static List<String> modes() {
    return Rotation.of(List.of("asynchronous", "synchronous"), 1);
  }

  /** Runs all standard failures, and prints their table for the manual. */
  static void assertEveryFailureTakesEffectAndIsUndone(String namespace, String mode)
      throws Exception {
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
    Evidence restarts = new RunFolder(record.resolveSibling(results.getLast().run())).read();
    assertThat(
            restarts
                .of(Event.KubernetesChange.class)
                .filter(change -> change.aspect() == Event.KubernetesChange.Aspect.DELETION)
                .flatMap(change -> change.nodes().stream())
                .distinct())
        .hasSize(3);
    assertThat(kubernetes.ordeal("driller", 0, "verify", record.toString(), "--key=signer.pub"))
        .contains("genuine");
    assertThat(kubernetes.inventory(namespace)).isEqualTo(before);
  }
}
