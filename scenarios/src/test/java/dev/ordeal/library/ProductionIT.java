package dev.ordeal.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Called;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** What the library's folder {@code production} cannot express: secrets, versions and bad input. */
@Tag("container")
@Tag("full")
class ProductionIT {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  private Called run(String environment, String workload) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("scenario.yaml"),
            """
            scenario: a switchover
            environment: { based-on: three-nodes, %s }
            workload: { %s }
            warm-up: 1s
            steps: [{ switchover: {} }, { expect: { leader: another-node }, within: 20s }]
            promises: { leaders-at-once: { at-most: 1 } }
            """
                .formatted(environment, workload));
    return Called.with("run", file.toString(), "--runs", folder.resolve("runs").toString());
  }

  /** All passwords and tokens have the form of a UUID of version 3. */
  @Test
  void on_a_secured_etcd_3_6_no_secret_reaches_the_run_folder() throws IOException {
    Called run =
        run(
            "security: on, versions: { etcd: 3.6 }, pooler: { login-retry: 200ms }, agent: {"
                + " except: { node3: patroni } }",
            "writes: 20/s");
    assertThat(run.exitCode()).as(run.output() + run.error()).isZero();
    assertThat(RunFiles.text(folder.resolve("runs"), ""))
        .contains("\"etcd\" : \"3.6.", "HAProxy statistics")
        .doesNotContain("PRIVATE KEY")
        .doesNotContainPattern(
            "\\p{XDigit}{8}-\\p{XDigit}{4}-3\\p{XDigit}{3}-\\p{XDigit}{4}-\\p{XDigit}{12}");
  }

  @Test
  void a_version_that_does_not_exist_gets_one_line() throws IOException {
    Called run = run("versions: { patroni: 4.0.99 }, agent: { kind: patroni }", "writes: 20/s");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.error().lines().toList().getLast()).contains("patroni 4.0.99 is not available");
  }

  /** Linux limits a process to 1,048,576 files by default, and most engines to fewer. */
  @Test
  void more_connections_than_file_descriptors_get_one_line() throws IOException {
    Called run = run("proxy: { maximum-connections: 1000000 }", "writes: 20/s");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.error()).contains("need 2001000 file descriptors in a container");
  }

  /** Before 4.1.1, Patroni ignored {@code failover_priority} among several synchronous standbys. */
  @Test
  void compare_shows_a_bug_that_a_release_of_patroni_fixed() throws IOException {
    Path example = Path.of(System.getProperty("ordeal.home"), "scenarios/upgrade");
    Called compare =
        Called.with(
            "compare",
            example.resolve("failover-priority.yaml").toString(),
            "--environment",
            example.resolve("old.yaml") + "," + example.resolve("new.yaml"),
            "--agent",
            "patroni",
            "--count",
            "1",
            "--json",
            "--runs",
            folder.toString());
    assertThat(JsonMapper.shared().readTree(compare.output()).findValuesAsString("verdict"))
        .as(compare.error())
        .contains("broken", "held");
    assertThat(RunFiles.text(folder, "events.jsonl")).containsOnlyOnce("not as expected within");
  }
}
