package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.ContainerNames;
import dev.ordeal.containers.engine.DiskKeeper;
import dev.ordeal.world.RealWorld;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("container")
@Tag("full")
@Tag("alone")
class BusyDatabaseIT {
  private static final Duration LIMIT = Duration.ofMinutes(4);

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"hang-disk", "fail-disk", "power-off"})
  void no_disk_remains_if_ordeal_is_killed_during_a_fault(String fault) throws Exception {
    var engine = ContainerEngine.connect().client();
    String file = scenario("storage: block", "", fault + ": [node1, etcd1], wait: 10m");
    LeftoverResources remains;
    List<Path> devices;
    try (var ordeal = CommandLineProcess.start(folder, "run", file)) {
      ordeal.awaitPrinted(fault + " of node1 took effect", LIMIT);
      ordeal.awaitPrinted(fault + " of etcd1 took effect", LIMIT);
      var volumes =
          engine.listVolumesCmd().withFilter("name", List.of("small-busy")).exec().getVolumes();
      devices =
          volumes.stream()
              .map(volume ->
                  Path.of(
                      String.valueOf(volume.getOptions().get("device"))
                          .replace("/dev", "/sys/block"),
                      "loop"))
              .toList();
      assertThat(devices).hasSize(2).allMatch(Files::exists);
      remains =
          new LeftoverResources(
              String.valueOf(volumes.getFirst().getLabels().get(ContainerEngine.LABEL)));
      ordeal.kill();
    }
    remains.awaitNone(LIMIT);
    // A mount or a frozen file system would keep its device attached.
    await().atMost(LIMIT).untilAsserted(() -> assertThat(devices).noneMatch(Files::exists));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          create tabel t ();                                                    | line 1: ERROR: syntax error
          create table t as select md5(g::text) from generate_series(1, 1e7) g; | the data exceeds the 30 MB
          create table t ();                                                    | `pgbench` failed before any fault
          """)
  void unusable_data_is_invalid_input(String sql, String reason) throws IOException {
    Files.writeString(folder.resolve("dump.sql"), sql);
    var called =
        Called.with(
            "run",
            scenario(
                "disk: 256MB, data: { file: dump.sql }",
                ", background: { pgbench: {} }",
                "kill: leader"),
            "--runs=" + folder);

    assertThat(called.exitCode()).as(called.error()).isEqualTo(2);
    assertThat(called.error().lines().filter(line -> !line.contains("waiting for")))
        .singleElement()
        .asString()
        .containsPattern("\\.yaml:1:\\d+: ")
        .contains(reason);
    assertThat(called.output()).doesNotContain("step 1");
  }

  private String scenario(String environment, String workload, String steps) throws IOException {
    Files.writeString(
        folder.resolve("small-busy.yaml"),
        "{ nodes: 1, store: { members: 1 }, " + environment + " }");
    String text =
        "{ scenario: s, environment: small-busy, warm-up: 1s, workload: { writes: 20/s%s }, steps: [%s], promises: { data-intact: {} } }"
            .formatted(workload, steps);
    return Files.writeString(folder.resolve("s.yaml"), text).toString();
  }

  @Test
  void a_load_that_stopped_is_inconclusive_and_the_dump_does_not_stay() throws Exception {
    Files.writeString(folder.resolve("dump.sql"), "create table t (i int);");
    String volumes = volumes();
    var called =
        Called.with(
            "run",
            scenario(
                "data: { file: dump.sql }",
                ", background: { pgbench: { rate: 20/s, script: 'insert into t values (1)' } }",
                "sql: { on: leader, database: data, run: select 1; drop table t; select 2, result:"
                    + " '2' }, wait: 3s"),
            "--runs=" + folder);
    assertThat(called.output()).contains("background work still fails");
    assertThat(called.exitCode()).as(called.output()).isEqualTo(3);
    assertThat(volumes().lines()).isSubsetOf(volumes.lines().toList());
  }

  private static String volumes() throws IOException {
    Process docker =
        new ProcessBuilder("docker", "volume", "ls", "-q", "--filter", "name=ordeal-data").start();
    return new String(docker.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @Test
  void the_next_start_thaws_a_disk_whose_keeper_was_killed() throws Exception {
    var engine = ContainerEngine.connect().client();
    String file = scenario("storage: block", "", "hang-disk: node1, wait: 10m");
    String keeper;
    try (var ordeal = CommandLineProcess.start(folder, "run", file)) {
      ordeal.awaitPrinted("hang-disk of node1 took effect", LIMIT);
      keeper =
          engine
              .listContainersCmd()
              .withNameFilter(List.of("small-busy.*-ordeal-disks"))
              .exec()
              .getFirst()
              .getNames()[0]
              .substring(1);
      // It may fail, since the container cannot exit before the thaw.
      new ProcessBuilder("docker", "kill", keeper).start().waitFor();
      try (var next =
          DiskKeeper.start(
              ContainerEngine.connect(), RealWorld.of(1), ContainerNames.unique("next"))) {
        next.requireRunning();
      }
      ordeal.kill();
    }
    new LeftoverResources(keeper.replace("-ordeal-disks", "")).awaitNone(LIMIT);
  }
}
