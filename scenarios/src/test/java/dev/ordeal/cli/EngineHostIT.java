package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordeal.cli.commands.CertifiedSample;
import dev.ordeal.terminal.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ordeal's image, started by the engine that it then uses, with files that only the caller has. */
@Tag("container")
@Tag("full")
class EngineHostIT {
  private static final Path HOME = Path.of(System.getProperty("ordeal.home"));
  private static final String IMAGE = "ordeal/ordeal:local";
  private static final int NODES = 3;

  @TempDir Path folder;

  @BeforeAll
  static void buildImage() throws Exception {
    Process build =
        new ProcessBuilder(HOME.resolve("docker/ordeal/build-image").toString(), IMAGE)
            .inheritIO()
            .start();
    assertThat(build.waitFor()).isZero();
  }

  private ProcessBuilder command(Path output, String... arguments) {
    var command = new ProcessBuilder(HOME.resolve("docker/ordeal/run-on-engine-host").toString());
    command.command().addAll(List.of(arguments));
    return command
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(output.toFile());
  }

  private Process start(Path output, String... arguments) throws IOException {
    Process process = command(output, arguments).start();
    process.getOutputStream().close();
    return process;
  }

  /** The containers that run or hold a command on the engine's host. */
  private static String containers() throws IOException {
    return docker(new String[] {"ps", "-aq"}, "--filter", "label=dev.ordeal.beside");
  }

  private static String docker(String[] command, String... options) throws IOException {
    List<String> words = new ArrayList<>(List.of("docker"));
    words.addAll(List.of(command));
    words.addAll(List.of(options));
    Process docker = new ProcessBuilder(words).start();
    return new String(docker.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @Test
  void a_scenario_plays_there_and_its_evidence_comes_back() throws Exception {
    Files.copy(
        HOME.resolve("scenarios/library/server-crashes.yaml"), folder.resolve("our own.yaml"));
    Path output = folder.resolve("output");

    int code = start(output, "run", "our own.yaml", "--runs", "evidence").waitFor();

    assertThat(output).content().contains("Every promise held");
    assertThat(code).isZero();
    try (Stream<Path> runs = Files.list(folder.resolve("evidence"))) {
      assertThat(runs)
          .singleElement()
          .satisfies(run -> {
            assertThat(run.resolve("verdict.json")).isNotEmptyFile();
            assertThat(run.resolve("our own.yaml"))
                .hasSameTextualContentAs(folder.resolve("our own.yaml"));
          });
    }
    assertThat(containers()).isEmpty();
  }

  @Test
  void verify_compares_certified_files_that_no_argument_names() throws Exception {
    Path project = folder.resolve("my project");
    assertThat(
            CertifiedSample.in(project)
                .allowingLoss()
                .certify(folder.resolve("certified"))
                .exitCode())
        .isZero();
    Files.copy(project.resolve("new.pub"), folder.resolve("certified/key.pub"));
    String[] verify = {"verify", "certified/certificate.html", "--key", "certified/key.pub"};
    Path output = folder.resolve("output");

    int unchanged = start(output, verify).waitFor();

    assertThat(output).content().contains("Genuine and up to date").doesNotContain("not found");
    assertThat(unchanged).isZero();

    CertifiedSample.change(project.resolve("patroni.yml"), "ttl: 5", "ttl: 60");
    int changed = start(output, verify).waitFor();

    assertThat(output).content().contains("patroni.yml:1:1: the file has changed");
    assertThat(changed).isEqualTo(ExitCode.INCONCLUSIVE.number());
    assertThat(containers()).isEmpty();
  }

  @Test
  void verify_finds_certified_files_from_the_target_of_a_linked_folder() throws Exception {
    Path project = folder.resolve("archive/v1");
    assertThat(
            CertifiedSample.in(project)
                .allowingLoss()
                .certify(project.resolve("certified"))
                .exitCode())
        .isZero();
    Files.createSymbolicLink(folder.resolve("latest"), Path.of("archive/v1/certified"));
    Files.copy(project.resolve("new.pub"), folder.resolve("key.pub"));
    Files.copy(project.resolve("patroni.yml"), folder.resolve("patroni.yml"));
    CertifiedSample.change(project.resolve("patroni.yml"), "ttl: 5", "ttl: 60");
    Path output = folder.resolve("output");

    int code = start(output, "verify", "latest/certificate.html", "--key", "key.pub").waitFor();

    assertThat(output).content().contains("patroni.yml:1:1: the file has changed");
    assertThat(code).isEqualTo(ExitCode.INCONCLUSIVE.number());
  }

  @Test
  void verify_is_inconclusive_if_a_certified_file_is_withheld() throws Exception {
    Path project = folder.resolve("my project");
    assertThat(
            CertifiedSample.in(project)
                .allowingLoss()
                .certify(folder.resolve("certified"))
                .exitCode())
        .isZero();
    Files.copy(project.resolve("new.pub"), folder.resolve("certified/key.pub"));
    String[] verify = {"verify", "certified/certificate.html", "--key", "certified/key.pub"};
    Path output = folder.resolve("output");
    Path certified = project.resolve("goal.yaml");
    Files.delete(certified);

    int moved = start(output, verify).waitFor();

    assertThat(output).content().contains("not checked for changes: goal.yaml");
    assertThat(moved).isEqualTo(ExitCode.INCONCLUSIVE.number());

    Files.copy(project.resolve("new.pem"), certified);
    int withheld = start(output, verify).waitFor();

    assertThat(output).content().contains("Inconclusive: ", "goal.yaml may have changed");
    assertThat(withheld).isEqualTo(ExitCode.INCONCLUSIVE.number());
  }

  @Test
  void a_container_without_the_network_of_the_engine_refuses_before_it_starts_anything()
      throws Exception {
    Path output = folder.resolve("output");
    String socket = "/var/run/docker.sock";

    int code =
        new ProcessBuilder(
                List.of(
                    "docker",
                    "run",
                    "--rm",
                    "-v",
                    socket + ":" + socket,
                    IMAGE,
                    "run",
                    "server-crashes"))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start()
            .waitFor();

    assertThat(output)
        .hasContent(
            "ordeal: could not reach the engine's containers from inside this container; start it"
                + " with --network host");
    assertThat(code).isEqualTo(4);
  }

  @Test
  void only_the_evidence_is_left_of_a_run_whose_caller_was_killed() throws Exception {
    Files.copy(
        HOME.resolve("topology/environments/three-nodes.yaml"), folder.resolve("orphan.yaml"));
    String scenario = HOME.resolve("scenarios/library/server-crashes.yaml").toString();
    Process caller =
        start(folder.resolve("output"), "run", scenario, "--environment", "orphan.yaml");
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() -> assertThat(ofOrphan("ps")).hasSizeGreaterThan(NODES));

    caller.destroyForcibly().waitFor();

    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> {
          assertThat(ofOrphan("ps", "--all")).isEmpty();
          assertThat(ofOrphan("network", "ls")).isEmpty();
          assertThat(ofOrphan("volume", "ls")).isEmpty();
          assertThat(containers()).isEmpty();
        });
    assertThat(start(folder.resolve("next"), "list").waitFor()).isZero();
    assertThat(folder.resolve("next")).content().contains("fetched the output");
    assertThat(folder.resolve("runs")).isDirectoryRecursivelyContaining("glob:**/events.jsonl");
    assertThat(
            docker(new String[] {"volume", "ls", "-q"}, "--filter", "label=dev.ordeal.output-for"))
        .isEmpty();
  }

  @Test
  void a_second_command_for_the_same_folder_is_refused() throws Exception {
    Path output = folder.resolve("first");
    Process first = start(output, "explore", "--time", "10m", "--jobs", "1");
    try {
      await()
          .atMost(Duration.ofMinutes(2))
          .untilAsserted(() -> assertThat(output).content().contains("first seed"));

      assertThat(start(folder.resolve("second"), "explore", "--runs", "1").waitFor()).isEqualTo(2);
      assertThat(folder.resolve("second")).content().contains("the same output folder");
    } finally {
      first.destroy();
      first.waitFor();
    }
  }

  @Test
  void results_that_were_cut_off_on_their_way_back_are_fetched_whole() throws Exception {
    Path state = folder.resolve("runs/exploration/exploration.json");
    Path tar = Files.createDirectory(folder.resolve("bin")).resolve("tar");
    Files.writeString(
        tar,
        """
        #!/bin/sh
        PATH=${PATH#*:}
        [ "$1" = -x ] || exec tar "$@"
        tar "$@" && : >'%s' && exit 2
        """
            .formatted(state));
    assertThat(tar.toFile().setExecutable(true)).isTrue();
    ProcessBuilder onFullDisk = command(folder.resolve("output"), "explore", "--runs", "1");
    onFullDisk.environment().merge("PATH", tar.getParent() + ":", (path, own) -> own + path);

    assertThat(onFullDisk.start().waitFor()).isEqualTo(4);
    assertThat(state).isEmptyFile();

    assertThat(start(folder.resolve("next"), "list").waitFor()).isZero();
    assertThat(state).content().contains("schema");
  }

  /** What the engine lists of the environment that only one test has. */
  private static List<String> ofOrphan(String... list) throws IOException {
    return docker(list, "--format", "{{.Label \"dev.ordeal\"}}")
        .lines()
        .filter(label -> label.startsWith("ordeal-orphan-"))
        .toList();
  }
}
