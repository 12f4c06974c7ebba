package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("container")
@Tag("full")
@Tag("alone")
class VirtualAddressIT {
  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));

  @TempDir private Path folder;

  @Test
  void the_address_of_a_project_is_adopted_and_used_but_only_within_the_copy() throws Exception {
    assertThat(
            new ProcessBuilder("sh", "-c", "docker/compose && docker/store-image keepalived")
                .directory(HOME.toFile())
                .inheritIO()
                .start()
                .waitFor())
        .isZero();
    Path file = folder.resolve("environment.yaml");
    var adopted =
        Called.with(
            "adopt",
            HOME + "/topology/src/test/resources/routes/virtual-address.yaml",
            "--start",
            "--into=" + file);
    assertThat(adopted.exitCode()).as(adopted.error()).isZero();
    assertThat(file).content().contains("198.18.231.100").doesNotContain("not-tested");

    Path scenario =
        Files.writeString(
            folder.resolve("s.yaml"),
            """
            scenario: power loss
            environment: environment.yaml
            workload: { writes: 50/s }
            steps: [power-off: leader, { expect: { writes: flowing }, within: 60s }]
            promises: { address-shared: { at-most: 1s }, leader-changes: { exactly: 1 } }
            """);
    var run = Called.with("run", scenario.toString(), "--runs=" + folder);
    assertThat(run.exitCode()).as(run.output() + run.error()).isZero();

    Files.writeString(file, Files.readString(file).replace("198.18.231.100", "127.0.0.9"));
    var outside = Called.with("run", scenario.toString(), "--runs=" + folder);
    assertThat(outside.exitCode()).isEqualTo(2);
    assertThat(outside.error()).contains("not in a network of the copy");
  }

  @Test
  void a_paused_holder_does_not_give_up_the_address() throws Exception {
    Path scenario =
        Files.writeString(
            folder.resolve("s.yaml"),
            """
            scenario: pause
            environment: { based-on: three-nodes, nodes: 1, proxy: { count: 2 }, virtual-address: { interval: 300ms } }
            workload: { writes: 20/s }
            steps: [{ pause: address-holder, for: 5s }, wait: 7s]
            promises: { address-shared: { at-most: 2s } }
            """);
    var run = Called.with("run", scenario.toString(), "--runs=" + folder);
    assertThat(run.exitCode()).as(run.output() + run.error()).isEqualTo(1);
    assertThat(run.output()).contains("address-shared");
  }
}
