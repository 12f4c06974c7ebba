package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Where the launcher runs Ordeal, in an installation with stubs for Java and the engine's client.
 */
class LauncherTest {
  private static final String HERE = "process of this machine";
  private static final String THERE = "container on the engine's host";
  private static final String PROMISES = "\npromises: { writes-out: { at-most: 30s } }";
  private static final String RUN = "run server-crashes";

  @TempDir Path home;

  @BeforeEach
  void writeInstallation() throws IOException {
    Files.copy(Path.of(System.getProperty("ordeal.home"), "ordeal"), home.resolve("ordeal"));
    Path parts = Files.createDirectories(home.resolve("docker/launcher.d"));
    try (var files = Files.list(Path.of(System.getProperty("ordeal.home"), "docker/launcher.d"))) {
      for (Path file : files.toList()) {
        Files.copy(file, parts.resolve(file.getFileName()));
      }
    }
    writeProgram("docker/find-jdk", "echo " + home.resolve("jdk"));
    writeProgram("docker/setup", "exit 0");
    writeProgram("docker/ordeal/run-on-engine-host", "echo \"" + THERE + ": $*\"");
    writeJava("jdk", "echo '" + HERE + "'");
    writeProgram("commands/docker", "exit 0");
  }

  private void writeProgram(String name, String text) throws IOException {
    Path file = home.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, "#!/bin/bash\n" + text + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  /** Prints the answer of {@link CommandNeeds} that {@link #launched} has got without a new JVM. */
  private void writeJava(String folder, String commands) throws IOException {
    writeProgram(
        folder + "/bin/java",
        "if [[ $* == *CommandNeeds ]]; then cat >/dev/null; echo needs $NEEDS; [ -n \"$NEEDS\" ];"
            + " exit; fi\n"
            + commands);
  }

  private void useRealJava() throws IOException {
    writeProgram(
        "jdk/bin/java",
        """
        while [[ $1 != dev.ordeal.* ]]; do options+=("$1") && shift; done
        exec '%s/bin/java' "${options[@]}" -cp '%s' "$@"
        """
            .formatted(System.getProperty("java.home"), System.getProperty("java.class.path")));
  }

  private static String answerTo(String arguments) {
    return CommandNeeds.of(arguments.split(" ", -1)).map(CommandNeeds::word).orElse("");
  }

  private String launched(String arguments, Map<String, String> variables) throws Exception {
    var command = new ProcessBuilder("bash", home.resolve("ordeal").toString());
    command.command().addAll(List.of(arguments.split(" ")));
    Map<String, String> environment = command.environment();
    environment.keySet().removeIf(name -> name.matches("(DOCKER|ORDEAL)_.*"));
    environment.put("DOCKER_CONFIG", home.toString());
    environment.merge("PATH", home + "/commands", (path, first) -> first + ":" + path);
    environment.put("NEEDS", answerTo(arguments));
    environment.putAll(variables);
    Process process = command.redirectErrorStream(true).start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    return output.strip();
  }

  @ParameterizedTest
  @ValueSource(strings = {RUN, "fault --heal", "down", "up three-nodes"})
  void what_speaks_to_members_of_a_remote_engine_runs_on_its_host(String arguments)
      throws Exception {
    assertThat(launched(arguments, Map.of("DOCKER_HOST", "tcp://docker:2375")))
        .isEqualTo(THERE + ": " + arguments);
  }

  @ParameterizedTest
  @ValueSource(strings = {"list", "validate x.yaml", RUN + " --world simulated", RUN + " --help"})
  void what_needs_no_member_runs_here(String arguments) throws Exception {
    assertThat(launched(arguments, Map.of("DOCKER_HOST", "tcp://docker:2375"))).isEqualTo(HERE);
  }

  @Test
  void members_are_reached_where_the_engine_listens_in_the_same_network() throws Exception {
    Path socket = home.resolve("socket");
    Map<String, String> variables = Map.of("DOCKER_HOST", "unix://" + socket);
    try (var engine = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      engine.bind(UnixDomainSocketAddress.of(socket));
      assertThat(launched(RUN, variables)).isEqualTo(HERE);
    }
    // The file of a socket stays; one that answers all the same was mounted from elsewhere.
    assertThat(socket).exists();
    assertThat(launched(RUN, variables)).isEqualTo(THERE + ": " + RUN);
    writeProgram("commands/docker", "exit 1");
    assertThat(launched(RUN, variables)).isEqualTo(HERE);
  }

  @Test
  void the_engine_of_the_current_context_counts() throws Exception {
    Files.writeString(home.resolve("config.json"), "{\"currentContext\": \"far\"}");
    writeProgram("commands/docker", "echo ssh://far");
    assertThat(launched(RUN, Map.of())).isEqualTo(THERE + ": " + RUN);
  }

  @Test
  void without_a_jdk_everything_runs_on_the_host_of_an_engine_that_answers() throws Exception {
    writeProgram("docker/find-jdk", "exit 1");
    assertThat(launched("list", Map.of())).isEqualTo(THERE + ": list");
    writeProgram("commands/docker", "exit 1");
    assertThat(launched("list", Map.of())).contains("could not find JDK 25");
  }

  /** A clone without jars, on a machine without Maven. The engine has a built image. */
  private Map<String, String> cloneWithoutMaven(String runtime) throws IOException {
    Path real = Path.of(System.getProperty("ordeal.home"));
    Files.createDirectories(home.resolve("topology/model"));
    Files.createFile(home.resolve("pom.xml"));
    Files.createFile(home.resolve("docker/pom.xml"));
    Files.createFile(home.resolve("topology/model/pom.xml"));
    for (String module : List.of("reference-agent", "reports", "topology/model", "scenarios")) {
      Files.createDirectories(home.resolve(module + "/src/main"));
    }
    writeProgram("docker/take-turns", "exit 0");
    writeProgram("docker/ordeal/build-image", "echo building >&2");
    writeProgram("docker/ordeal/unpack", Files.readString(real.resolve("docker/ordeal/unpack")));
    writeJava("image/java", runtime);
    Files.createDirectories(home.resolve("image/scenarios/target/lib"));
    writeProgram("commands/docker", "[ $1 != cp ] || cp -R %s/image \"$3\"".formatted(home));
    Path commands = Files.createDirectory(home.resolve("system"));
    try (var programs = Files.list(Path.of("/usr/bin"))) {
      for (Path program : programs.filter(each -> !each.endsWith("mvn")).toList()) {
        Files.createSymbolicLink(commands.resolve(program.getFileName()), program);
      }
    }
    return Map.of("PATH", home + "/commands:" + commands);
  }

  @Test
  void without_a_jdk_an_observation_is_built_by_the_engine_once_and_runs_here() throws Exception {
    var variables = cloneWithoutMaven("echo \"runtime of the image: $*\"");
    writeProgram("docker/find-jdk", "exit 1");
    assertThat(launched("observe host=db", variables))
        .startsWith("building\nruntime of the image")
        .contains(home + "/target/unpacked/scenarios/target/lib/*")
        .endsWith("observe host=db");
    writeProgram("commands/docker", "exit 1");
    assertThat(launched("undo host=db", variables)).startsWith("runtime of the image");

    Files.setLastModifiedTime(home.resolve("pom.xml"), FileTime.from(Instant.now().plusSeconds(9)));
    assertThat(launched("observe host=db", variables))
        .hasLineCount(1)
        .contains("install JDK 25, start a container engine");
  }

  @Test
  void a_runtime_that_does_not_run_here_is_refused() throws Exception {
    var variables = cloneWithoutMaven("exit 126");
    writeProgram("docker/find-jdk", "exit 1");
    assertThat(launched("observe host=db", variables))
        .hasLineCount(2)
        .startsWith("building\n")
        .contains("does not run on this system; install JDK 25");
  }

  @ParameterizedTest
  @CsvSource({", wrapper", "3.9.9, wrapper", "3.10.0, installed", "4.0.0, installed"})
  void a_clone_is_built_by_the_wrapper_unless_maven_3_10_is_installed(
      @Nullable String version, String used) throws Exception {
    var variables = cloneWithoutMaven("exit 126");
    writeProgram(
        ".mvn/run", Files.readString(Path.of(System.getProperty("ordeal.home"), ".mvn/run")));
    writeProgram("mvnw", "echo \"wrapper with $JAVA_HOME\"");
    if (version != null) {
      writeProgram(
          "commands/mvn",
          "[[ $* == *--version ]] && echo 'Apache Maven %s' || echo \"installed with $JAVA_HOME\""
              .formatted(version));
    }
    assertThat(launched("list", variables)).contains("ordeal: built in").endsWith(HERE);
    assertThat(home.resolve("target/launcher-build.log"))
        .content()
        .startsWith(used + " with " + home.resolve("jdk"));
  }

  @Test
  void in_its_image_a_rootless_engine_without_its_bridge_gets_the_setting_that_it_needs()
      throws Exception {
    writeJava("java", "echo '" + HERE + "'");
    writeProgram(
        "commands/docker", "[[ $1 == info ]] && echo \"[$SECURITY]\" || echo no-such-bridge");
    String engine = "tcp://docker:2375";
    assertThat(
            launched(
                RUN,
                Map.of("DOCKER_HOST", engine, "ORDEAL_WHERE", "here", "SECURITY", "name=rootless")))
        .contains("DOCKERD_ROOTLESS_ROOTLESSKIT_DETACH_NETNS=false");
    assertThat(
            launched(
                RUN,
                Map.of("DOCKER_HOST", engine, "ORDEAL_WHERE", "here", "SECURITY", "name=seccomp")))
        .endsWith("start it with --network host");
  }

  @Test
  void adopt_sets_up_an_engine_only_to_start_a_copy() throws Exception {
    Path compose =
        Files.copy(
            Path.of(System.getProperty("ordeal.home"), "docker/compose"),
            home.resolve("docker/compose"));
    assertThat(compose.toFile().setExecutable(true)).isTrue();
    writeProgram("docker/setup", "[ \"${1:-}\" != --look ] && echo 'setting up'");
    writeProgram("commands/docker", "exit 1");
    writeProgram("commands/docker-compose", "exit 1");
    String adopt = "adopt " + Files.writeString(home.resolve("compose.yaml"), "services: {}");
    Map<String, String> here = Map.of("ORDEAL_WHERE", "here");
    assertThat(launched(adopt, here)).isEqualTo(HERE);
    assertThat(launched(adopt + " --start", here)).contains("setting up");

    useRealJava();
    assertThat(launched(adopt, here))
        .doesNotContain("setting up")
        .containsOnlyOnce("Docker Compose 2 is not installed; install it");
  }

  @Test
  void a_scenario_with_many_idle_clients_gets_a_small_young_generation() throws Exception {
    writeJava("jdk", "echo \"$*\"");
    String scenario =
        "scenario: x\n"
            + "environment: three-nodes\n"
            + "steps: [wait: 1s]\n"
            + "workload: { writes: 1/s, idle-clients: %d }"
            + PROMISES;
    Path many = Files.writeString(home.resolve("many.yaml"), scenario.formatted(100));
    Path few = Files.writeString(home.resolve("few.yaml"), scenario.formatted(20));
    Path objective =
        Files.writeString(
            home.resolve("goal.yaml"),
            "objective: x\n"
                + "scenarios: [few.yaml, many.yaml]\n"
                + "promises: { writes-out: { at-most: 30s, in: 90% } }");
    Map<String, String> here = Map.of("ORDEAL_WHERE", "here");

    for (String arguments :
        List.of(
            "run " + many,
            "trials " + few + " " + many,
            "run production/two-thousand-sessions",
            "certify " + objective)) {
      assertThat(launched(arguments, here)).contains("-Xmn32m", "parallelism=8");
    }
    assertThat(launched("run " + few, here)).contains("parallelism=8").doesNotContain("-Xmn32m");
  }

  @Test
  void a_simulated_run_starts_one_jvm() throws Exception {
    writeProgram("jdk/bin/java", "echo \"${*: -1}\" >>" + home.resolve("starts"));

    launched(RUN + " --world simulated", Map.of());

    assertThat(home.resolve("starts")).hasContent("simulated");
  }

  @Test
  void a_review_starts_one_jvm_and_sets_no_engine_up() throws Exception {
    writeProgram("jdk/bin/java", "echo \"${*: -1}\" >>" + home.resolve("starts"));
    writeProgram("docker/setup", "echo setup >>" + home.resolve("starts"));

    launched("assess containers/patroni.yml --plan", Map.of("DOCKER_HOST", "tcp://docker:2375"));

    assertThat(home.resolve("starts")).hasContent("--plan");
  }

  @Test
  void the_variable_of_the_github_action_adds_no_argument() throws Exception {
    writeJava("jdk", "echo \"$*\"");

    assertThat(launched("list", Map.of("ORDEAL_ARGUMENTS", "--quick"))).endsWith("Ordeal list");
  }

  @Test
  void the_user_can_decide() throws Exception {
    Map<String, String> remote = Map.of("DOCKER_HOST", "tcp://docker:2375", "ORDEAL_WHERE", "here");
    assertThat(launched(RUN, remote)).isEqualTo(HERE);
    assertThat(launched("list", Map.of("ORDEAL_WHERE", "engine"))).isEqualTo(THERE + ": list");
    assertThat(launched("list", Map.of("ORDEAL_WHERE", "moon")))
        .isEqualTo("ordeal: invalid value 'moon' for ORDEAL_WHERE; expected here or engine");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "postgresql://app:made\"u\\p@db/shop",
        "jdbc:postgresql://db/shop?password=made#up"
      })
  void a_password_reaches_ordeal_but_not_the_process_list(String url) throws Exception {
    writeProgram(
        "docker/find-jdk", "cat /proc/$PPID/cmdline >>$LISTED; echo " + home.resolve("jdk"));
    writeProgram(
        "jdk/bin/java",
        "cat /proc/$$/cmdline /proc/$$/environ >>$LISTED; last=${*: -1}; cat \"${last#@}\"");
    Path listed = home.resolve("listed");
    String given = launched("observe " + url + " --for 5m", Map.of("LISTED", listed.toString()));
    assertThat(listed).content().contains("observe").doesNotContain("made");
    String file = "@" + Files.writeString(home.resolve("arguments"), given);
    assertThat(Ordeal.commandLine().parseArgs("observe", file).expandedArgs())
        .containsExactly("observe", url, "--for", "5m");
  }

  private String withDrillFiles(String arguments) throws IOException {
    Files.writeString(
        Files.createDirectory(home.resolve("environments")).resolve("shop.yaml"),
        """
        existing:
          cluster: shop
          system-identifier: "1"
          writes: postgresql://app@db.example/shop
          members:
            db1: { postgresql: db1.example:5432, rest-api: http://db1.example:8008 }
            db2: { postgresql: db2.example:5432, rest-api: http://db2.example:8008 }
        """);
    String drill =
        "scenario: x\nenvironment: 'shop' # ours\nworkload: { writes: 1/s }\nsteps: [%s]"
            + PROMISES;
    Files.writeString(home.resolve("drill.yaml"), drill.formatted("wait: 1s"));
    Files.writeString(home.resolve("invalid-drill.yaml"), drill.formatted("wiat: 1s"));
    Files.writeString(home.resolve("invalid.yaml"), "scenario: x");
    return arguments.replace("HOME", home.toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "doctor",
        "calibrate --from runs",
        RUN + " --world Simulated",
        "run --version",
        "run HOME/drill.yaml",
        "run HOME/invalid.yaml",
        RUN + " --no-such-option",
        RUN + " --environment HOME/environments/shop.yaml"
      })
  void a_command_that_needs_no_engine_sets_none_up(String arguments) throws Exception {
    writeProgram("docker/setup", "[ \"${1:-}\" != --look ] && echo \"setup $*\"");
    Map<String, String> here = Map.of("ORDEAL_WHERE", "here");

    assertThat(launched(withDrillFiles(arguments), here)).isEqualTo(HERE);
    assertThat(launched(RUN, here)).startsWith("setup --ask");
  }

  @Test
  void the_files_of_an_invalid_drill_are_not_sent_to_a_remote_engine() throws Exception {
    useRealJava();
    Map<String, String> remote = Map.of("DOCKER_HOST", "tcp://docker:2375");

    assertThat(launched(withDrillFiles("run HOME/invalid-drill.yaml"), remote))
        .contains("did you mean `wait`");
    assertThat(launched("run " + home + "/invalid.yaml", remote)).startsWith(THERE);
  }

  @Test
  void an_engine_is_set_up_for_a_first_run_unless_its_file_is_missing() throws Exception {
    writeProgram("docker/find-jdk", "[ -e %1$s/installed ] && echo %1$s/jdk".formatted(home));
    writeProgram(
        "docker/setup",
        "[ \"$1\" = --look ] || touch %1$s/installed; [ -e %1$s/installed ]".formatted(home));
    Map<String, String> here = Map.of("ORDEAL_WHERE", "here");

    assertThat(launched("run typo.yaml", here)).isEqualTo("typo.yaml:1:1: there is no such file");
    assertThat(launched(RUN + " --world simulated", here)).contains("could not find JDK 25");
    assertThat(launched(RUN, here)).isEqualTo(HERE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          run server-crashes                                       | containers
          trials server-crashes --world simulated,containers       | containers
          compare server-crashes --environment three-nodes,five-stores | containers
          run /dev/null                                            | containers
          up three-nodes                                           | containers
          soak                                                     | containers
          calibrate                                                | containers
          doctor                                                   | containers
          assess HOME                                              | containers
          assess http://db1:8008                                   | containers
          assess http://db1:8008 --plan                            | nothing
          assess HOME/environments/shop.yaml --plan                | nothing
          adopt --start                                            | containers
          adopt                                                    | nothing
          calibrate --from=runs                                    | nothing
          run server-crashes --world=simulated                     | nothing
          up -h                                                    | nothing
          adopt http://db1:8008                                    | running-cluster
          run server-crashes --confirm shop                        | running-cluster
          trials HOME/drill.yaml                                   | running-cluster
          run HOME/drill.yaml --environment three-nodes            | containers
          run server-crashes --environment=HOME/environments/shop.yaml | running-cluster
          assess HOME/environments/shop.yaml                       | running-cluster
          """)
  void the_guess_without_java_agrees_with_java(String given, String needs) throws Exception {
    String arguments = withDrillFiles(given);
    writeProgram(
        "ordeal", "source %s/docker/launcher.d/bootstrap.sh; guess_needs \"$@\"".formatted(home));

    assertThat(answerTo(arguments)).isEqualTo(needs);
    assertThat(launched(arguments, Map.of())).isEqualTo(needs);
  }
}
