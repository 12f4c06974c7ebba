package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An environment with the configuration files of a user's machines is validated, run and judged.
 */
class TakenOverConfigurationTest {
  private static final Path FILES =
      Path.of(System.getProperty("ordeal.home"), "topology/model/src/test/resources/configuration");

  @TempDir Path folder;

  @BeforeEach
  void write() throws IOException {
    Files.createDirectory(folder.resolve("etc"));
    Files.copy(FILES.resolve("autobase/patroni.yml"), folder.resolve("etc/patroni.yml"));
    Files.copy(FILES.resolve("autobase/haproxy.cfg"), folder.resolve("etc/haproxy.cfg"));
    Files.writeString(
        folder.resolve("mine.yaml"),
        """
        agent: { kind: reference, configuration-file: etc/patroni.yml }
        proxy: { configuration-file: etc/haproxy.cfg }
        pooler: off
        """);
    Files.writeString(
        folder.resolve("scenario.yaml"),
        """
        scenario: a server crashes
        environment: mine.yaml
        workload: { writes: 20/s }
        steps:
          - power-off: leader
          - expect: { leader: another-node }
            within: 60s
          - start: the-powered-off
        settle: 2m
        promises:
          writes-out: { at-most: 60s }
          leaders-at-once: { at-most: 1 }
          acknowledged-writes-lost: { exactly: 0 }
        """);
  }

  @Test
  void validate_says_what_was_taken_over_replaced_and_ignored() {
    Called called = Called.with("validate", folder.resolve("mine.yaml").toString());

    assertThat(called.exitCode()).isZero();
    assertThat(called.output())
        .contains("note: " + folder.resolve("etc/patroni.yml") + ": imported: ttl 30, ")
        .contains("note: " + folder.resolve("etc/haproxy.cfg") + ": removed: ");
    assertThat(called.output().lines()).hasSize(8);
  }

  @Test
  void what_a_chosen_environment_took_over_is_said_once() {
    Called run =
        Called.with(
            "run",
            folder.resolve("scenario.yaml").toString(),
            "--environment",
            Path.of("").toAbsolutePath().relativize(folder.resolve("mine.yaml")).toString(),
            "--world",
            "simulated",
            "--runs",
            folder.resolve("runs").toString());

    assertThat(run.error()).isEmpty();
    assertThat(run.output().lines().filter(line -> line.contains(": imported: "))).hasSize(2);
  }

  @Test
  void a_run_has_its_times_and_can_be_judged_without_the_files() throws IOException {
    Path runs = folder.resolve("runs");
    Called run =
        Called.with(
            "run",
            folder.resolve("scenario.yaml").toString(),
            "--world",
            "simulated",
            "--seed",
            "1",
            "--runs",
            runs.toString());

    assertThat(run.error()).isEmpty();
    assertThat(run.output())
        .contains("reference:30/10/10", "/etc/haproxy.cfg: imported: ", "servers 3, inter 3s");
    assertThat(run.exitCode()).as(run.output()).isZero();

    Files.delete(folder.resolve("etc/patroni.yml"));
    Files.delete(folder.resolve("etc/haproxy.cfg"));
    Files.delete(folder.resolve("mine.yaml"));
    try (var found = Files.list(runs)) {
      Path kept = found.findFirst().orElseThrow();
      assertThat(kept.resolve("environments/mine.yaml"))
          .content()
          .contains("settings of patroni.yml, SHA-256 ", "\"ttl\": \"30s\"")
          .doesNotContain("not-to-be-copied", "198.18.");
      Called judged = Called.with("judge", kept.toString());
      assertThat(judged.error()).isEmpty();
      assertThat(judged.exitCode()).isZero();
    }
  }
}
