package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.assess.advice.Weakness;
import dev.ordeal.trials.SkippedScenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code assess --plan} of a CloudNativePG cluster. */
class ManifestReviewTest {
  private static final String SOUND =
      """
      apiVersion: v1
      kind: Secret
      stringData: { password: made-up-for-the-review }
      ---
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: { name: shop }
      spec:
        instances: 3
        postgresql: { synchronous: { method: any, number: 1 } }
        affinity: { podAntiAffinityType: required }
        storage: { size: 1Gi }
      """;

  @TempDir private Path folder;

  @Test
  void a_sound_manifest_has_no_weakness_and_no_other_document_is_kept() throws Exception {
    var called = review(SOUND.replace("\n", "\r\n"), "--plan");

    assertThat(AssessCommandTest.result(called).weaknesses()).isEmpty();
    assertThat(called.exitCode()).as("only a drill can judge the RTO").isEqualTo(3);
    assertThat(new ProcessBuilder("grep", "-rq", "made-up", folder + "/runs").start().waitFor())
        .isOne();
  }

  @Test
  void without_an_rto_the_manifest_decides() throws IOException {
    Path file = Files.writeString(folder.resolve("cluster.yaml"), SOUND);

    assertThat(
            Called.with(
                    "assess",
                    file.toString(),
                    "--plan",
                    "--rpo=0",
                    "--runs=" + folder.resolve("runs"))
                .exitCode())
        .isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "instances: 3.*1 } } | instances: 1 | single-instance | 1",
        "synchronous: .*1 } | parameters: {} | asynchronous-instances | 1",
        "number: 1 | number: 1, dataDurability: preferred | asynchronous-instances | 1",
        "number: 1 } | number: 1 }, parameters: { synchronous_commit: local } | unsafe-parameters |"
            + " 1",
        "instances: 3 | instances: 2 | no-spare-instance | 1",
        "required | preferred | shared-node | 3",
        "required | required, enablePodAntiAffinity: false | shared-node | 3",
        "storage: .*Gi } | enablePDB: false | no-disruption-budget | 3",
        "storage: .*Gi } | failoverDelay: 10 | failover-delay | 3",
        "storage: .*Gi } | failoverDelay: 60 | failover-delay | 1",
        "storage: .*Gi } | probes: { liveness: { isolationCheck: { enabled: false } } } |"
            + " no-isolation-check | 1"
      })
  void each_rule_finds_its_weakness(String pattern, String replacement, String rule, int exitCode)
      throws IOException {
    var called = review(SOUND.replaceFirst("(?s)" + pattern, replacement), "--plan");

    assertThat(AssessCommandTest.result(called).weaknesses())
        .extracting(Weakness::rule)
        .containsExactly(rule);
    assertThat(called.exitCode()).isEqualTo(exitCode);
  }

  @Test
  void failures_of_replicas_are_not_predicted_for_a_single_instance() throws IOException {
    var called = review(SOUND.replaceFirst("(?s)instances: 3.*1 } }", "instances: 1"), "--plan");

    assertThat(AssessCommandTest.result(called).skipped())
        .contains(
            new SkippedScenario("switchover", "there is no replica"),
            new SkippedScenario("replica-killed", "there is no replica"));
  }

  @Test
  void bad_input_gets_one_line_with_its_position() throws IOException {
    assertRefused(
        review(SOUND.replace("instances: 3", "instances: three"), "--plan"),
        "cluster.yaml:9:14: invalid number of instances");
    assertRefused(
        review(SOUND.replace("instances: 3", "instances: 1"), "--plan"),
        "commits would wait for 1 of 0 replicas");
    assertRefused(review(SOUND + "---\n" + SOUND, "--plan"), "several clusters");
    assertRefused(
        review(SOUND + "  replica: { enabled: true, source: other }\n", "--plan"),
        "a replica cluster");
    assertRefused(
        review(SOUND + "  replica: { primary: other, source: other }\n", "--plan"),
        "a replica cluster");
    assertRefused(
        review(SOUND.replace("kind: Cluster", "kind: Pooler"), "--plan"),
        "no YAML document of this file is a `Cluster`");
    assertRefused(review(SOUND, "--quick"), "a manifest can only be reviewed");
  }

  private static void assertRefused(Called called, String message) {
    assertThat(called.error()).hasLineCount(1).contains(message);
    assertThat(called.exitCode()).isEqualTo(2);
  }

  private Called review(String manifest, String option) throws IOException {
    Path file = Files.writeString(folder.resolve("cluster.yaml"), manifest);
    return Called.with(
        "assess",
        file.toString(),
        option,
        "--json",
        "--rto=30s",
        "--rpo=0",
        "--runs=" + folder.resolve("runs"));
  }
}
