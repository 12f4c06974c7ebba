package dev.ordeal.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Called;
import dev.ordeal.simulation.Rotation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs a switchover, a failover and a rewind on each version of PostgreSQL under both agents. The
 * manual must show the result; {@code -Dmatrix.apply=true} writes it there.
 */
@Tag("container")
@Tag("full")
@Tag("alone")
class SupportMatrixIT {
  private static final Path MANUAL =
      Path.of(System.getProperty("ordeal.home"), "docs/production.md");

  /** The cut makes the old primary diverge. */
  private static final String SCENARIO =
      """
      scenario: switchover, failover and rewind
      environment: { based-on: three-nodes, versions: { postgresql: %d }, agent: { kind: %s } }
      workload: { writes: 50/s, reads: 20/s }
      warm-up: 1s
      steps:
        - switchover: { to: any-replica }
        - { expect: { leader: another-node }, within: 20s }
        - { expect: { streaming: 2 }, within: 30s }
        - { after: 2s, cut: { between: leader, and: every-replica, services: postgresql, by: refusal } }
        - { after: 500ms, power-off: leader }
        - { expect: { leader: another-node }, within: 40s }
      promises:
        writes-out: { at-most: 30s }
        leaders-at-once: { at-most: 1 }
        leader-changes: { exactly: 2 }
        acknowledged-writes-lost: { at-least: 1 }
        every-node-streams-again: { within: 60s }
      """;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  static List<Integer> versions() {
    return Rotation.of(List.of(14, 15, 16, 17, 18), 1);
  }

  @ParameterizedTest
  @MethodSource("versions")
  void the_manual_shows_what_works(int major) throws IOException {
    String row =
        "| %d | %s | %s |\n".formatted(major, result(major, "reference"), result(major, "patroni"));
    if (Boolean.getBoolean("matrix.apply")) {
      Files.writeString(
          MANUAL, Files.readString(MANUAL).replaceFirst("(?m)^\\| " + major + " \\|.*\n", row));
    }
    assertThat(Files.readString(MANUAL))
        .as("runs are in " + folder)
        .contains(row)
        .doesNotContain("| fails");
  }

  private String result(int major, String agent) throws IOException {
    Path runs = Files.createDirectory(folder.resolve(agent + major));
    Path file =
        Files.writeString(
            folder.resolve(agent + major + ".yaml"), SCENARIO.formatted(major, agent));
    Called run = Called.with("run", file.toString(), "--runs", runs.toString());
    System.out.println(run.output() + run.error());
    if (run.exitCode() != 0) {
      return "fails";
    }
    assertThat(RunFiles.text(runs, "run.json")).contains("\"postgresql\" : \"" + major + ".");
    // Every node streams again, and none was copied.
    String logs = RunFiles.text(runs, ".log");
    return logs.contains("running pg_rewind from") && !logs.contains("BASE_BACKUP")
        ? "switchover, failover, rewind"
        : "fails to rewind";
  }
}
