package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.containers.configuration.Home;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * {@code docker/setup} and {@code docker/build} on a machine that has only basic tools, with stubs
 * for apt and the engine's client. An installation always fails, so that no engine is started.
 */
class SetupTest {
  private static final String TOOLS =
      "awk bash cat cut dirname env flock grep gzip head id mkdir sed sha256sum sort tail tar"
          + " timeout touch tr base64 rm nice mktemp cp tee";

  @TempDir Path folder;

  @BeforeEach
  void writeMachine() throws Exception {
    // As a clone made under umask 027.
    shell(
        """
        umask 027
        tar -c -C "$1" --exclude=.cache --exclude=.secrets --exclude=target docker | tar -x --no-same-permissions
        mkdir commands
        for tool in $2; do printf '#!/bin/sh\\nexec %s "$@"\\n' "$(type -P "$tool")" >"commands/$tool"; done
        chmod +x commands/*
        """,
        Home.folder().toAbsolutePath().toString(), TOOLS);
    writeProgram("docker/find-jdk", "exit 1");
    writeProgram("docker/clear-networks", "exit 0");
    writeProgram("commands/sudo", "exec \"$@\"");
    writeProgram(
        "commands/apt-get",
        """
        [[ $* != *update* ]] || exec touch "$HOME/lists"
        echo "apt-get $*"; exit 100\
        """);
    writeProgram(
        "commands/apt-cache",
        "[[ -e $HOME/lists && \" $PACKAGES \" == *\" $2 \"* ]] && echo \"Package: $2\"");
  }

  private void shell(String script, String... arguments) throws Exception {
    var command = new ProcessBuilder("bash", "-ec", script, "-");
    command.command().addAll(List.of(arguments));
    assertThat(command.directory(folder.toFile()).start().waitFor()).isZero();
  }

  private void writeProgram(String name, String text) throws IOException {
    Path file = Files.writeString(folder.resolve(name), "#!/bin/bash\n" + text + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private String outputOf(String script, Map<String, String> variables) throws Exception {
    return outputOf(List.of(folder.resolve(script).toString()), variables, "");
  }

  private String outputOf(List<String> words, Map<String, String> variables, String typed)
      throws Exception {
    var command = new ProcessBuilder(words).directory(folder.toFile());
    command.environment().clear();
    command.environment().putAll(variables);
    command.environment().putAll(Map.of("PATH", folder + "/commands", "HOME", folder.toString()));
    Process process = command.redirectErrorStream(true).start();
    try (var input = process.getOutputStream()) {
      input.write(typed.getBytes(StandardCharsets.UTF_8));
    }
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    return output;
  }

  private List<String> installed(String available) throws Exception {
    String output = outputOf("docker/setup", Map.of("PACKAGES", available));
    assertThat(output).contains("apt-get ");
    return List.of(output.substring(output.lastIndexOf("apt-get ")).strip().split(" "));
  }

  @Test
  void a_new_debian_13_gets_the_jdk_the_engine_and_its_client() throws Exception {
    assertThat(installed("openjdk-25-jdk-headless docker-cli docker-buildx"))
        .contains("openjdk-25-jdk-headless", "docker.io", "docker-cli", "docker-buildx");
  }

  @Test
  void no_client_package_is_installed_where_the_distribution_has_none() throws Exception {
    writeProgram("docker/find-jdk", "echo /jdk");
    assertThat(installed("")).contains("docker.io").doesNotContain("docker-cli", "docker-buildx");
  }

  @Test
  void an_engine_without_a_client_gets_only_the_client() throws Exception {
    writeProgram("docker/find-jdk", "echo /jdk");
    writeProgram("commands/dockerd", "exit 1");
    assertThat(installed("docker-cli")).contains("docker-cli").doesNotContain("docker.io");
  }

  @Test
  void a_user_without_access_to_the_engine_is_told_to_join_its_group() throws Exception {
    writeProgram("docker/find-jdk", "echo /jdk");
    writeProgram(
        "commands/docker",
        "echo 'permission denied while trying to connect to the Docker daemon socket' >&2; exit 1");
    assertThat(outputOf("docker/setup", Map.of()))
        .contains("no permission to use the container engine", "usermod -aG docker")
        .doesNotContain("stop it", "apt-get");
  }

  @Test
  void no_engine_is_installed_when_the_configured_one_does_not_answer() throws Exception {
    writeProgram("docker/find-jdk", "echo /jdk");
    writeProgram("commands/docker", "exit 1");
    assertThat(outputOf("docker/setup", Map.of("DOCKER_HOST", "tcp://engine.example:2376")))
        .contains("could not connect to the container engine at tcp://engine.example:2376")
        .doesNotContain("apt-get");
  }

  @Test
  void files_reach_the_engine_readable_by_all_whatever_the_umask_of_the_clone() throws Exception {
    writeProgram("docker/find-jdk", "echo /jdk");
    writeProgram(
        "docker/fetch-part", "touch \"$2/\"{toxiproxy-server,reaper}; echo 1 >\"$2/$1.version\"");
    writeProgram("commands/python3", "exit 0");
    writeProgram("commands/go", "echo go version go1.27.0");
    writeProgram(
        "commands/docker",
        """
        case "$*" in
          version*) echo 20.10.24 ;;
          build*--target*) tar -tv >>"$HOME/context" ;;
          cp*) echo debian=13 >"$HOME/versions.$$"; tar -c -C "$HOME" "versions.$$" ;;
        esac\
        """);
    assertThat(outputOf("docker/setup", Map.of())).contains("ready: ");
    assertThat(Files.readAllLines(folder.resolve("context")))
        .allMatch(line -> line.matches("(.rwxr-xr-x|-rw-r--r--) .*"))
        .filteredOn(line -> line.endsWith("/entrypoint") || line.endsWith("postgres/node"))
        .hasSize(5)
        .allMatch(line -> line.startsWith("-rwxr-xr-x"));
  }

  @ParameterizedTest
  @CsvSource({
    "26.1.5+dfsg1, true, '', 1",
    "29.5.0, true, '', 1",
    "29.5.0, true, 0, 0",
    "26.1.5, false, '', 0",
    "20.10.24, true, '', 0",
    "4.3.1, true, '', 0"
  })
  void buildkit_is_used_where_the_legacy_builder_is_deprecated_and_the_client_has_buildx(
      String engine, boolean buildx, String chosen, String used) throws Exception {
    writeProgram(
        "commands/docker",
        "case $1 in version) echo %s ;; buildx) %s ;; build) echo $DOCKER_BUILDKIT ;; esac"
            .formatted(engine, buildx));
    assertThat(outputOf("docker/build", Map.of("DOCKER_BUILDKIT", chosen))).isEqualTo(used + "\n");
  }

  @ParameterizedTest
  @CsvSource({"y, true", "n, false", "'', false"})
  void on_a_terminal_the_launcher_asks_before_it_installs(String answer, boolean installs)
      throws Exception {
    writeProgram("docker/find-jdk", "echo /jdk");
    String output =
        outputOf(
            List.of("script", "-qc", "docker/setup --ask", "/dev/null"), Map.of(), answer + "\n");
    assertThat(output).contains("needs to install a container engine", "[y/N]");
    assertThat(output.contains("apt-get ")).isEqualTo(installs);
    assertThat(Files.exists(folder.resolve("lists"))).isEqualTo(installs);
  }

  @Test
  void without_a_terminal_the_launcher_installs_unattended() throws Exception {
    writeProgram("docker/find-jdk", "echo /jdk");
    assertThat(outputOf(List.of(folder + "/docker/setup", "--ask"), Map.of(), ""))
        .contains("docker.io")
        .doesNotContain("[y/N]");
  }

  @Test
  void a_junit_test_installs_nothing() throws Exception {
    writeProgram("docker/find-jdk", "echo /jdk");
    assertThat(outputOf(List.of(folder + "/docker/setup", "--images-only"), Map.of(), ""))
        .contains("only on request; run " + folder + "/docker/setup")
        .doesNotContain("apt-get");
    assertThat(folder.resolve("lists")).doesNotExist();
  }

  @Test
  void a_version_is_downloaded_again_when_its_image_was_removed() throws Exception {
    writeProgram("docker/build", "echo \"build $*\"; exit 1");
    writeProgram("commands/docker", "[[ $* != *-download:* ]]");
    assertThat(
            outputOf(
                List.of(folder + "/docker/version-image", "patroni", "image", "parent", "4.0"),
                Map.of(),
                ""))
        .contains("build --no-cache");
  }
}
