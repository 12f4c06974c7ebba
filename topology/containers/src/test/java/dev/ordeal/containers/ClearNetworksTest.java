package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.containers.configuration.Home;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * When {@code docker/clear-networks} stops an engine, with stubs for the engine's client and for
 * {@code docker/teardown}.
 */
class ClearNetworksTest {
  private static final String STOPPED = "ended the engine";

  /** Lists one network, after it has removed another. */
  private static final String DOCKER =
      """
      #!/bin/bash
      case "$1 $2" in
      "network prune") [[ $* == *label=dev.ordeal*until=2m* ]] && printf 'Deleted Networks:\\nforgotten\\n\\n' ;;
      "network ls") echo 42 ;;
      "network inspect") echo "$CONNECTED $CREATED ordeal-1" ;;
      "ps -q") echo "$RUNNING" ;;
      "info --format") [[ ${DOCKER_HOST:-} ]] && echo "$USUAL" || echo this ;;
      *) exit 1 ;;
      esac
      """;

  @TempDir Path folder;

  @BeforeEach
  void writeStubs() throws IOException {
    Files.copy(Home.folder().resolve("docker/clear-networks"), folder.resolve("clear-networks"));
    writeProgram("docker", DOCKER);
    writeProgram("teardown", "#!/bin/bash\necho " + STOPPED + "\n");
  }

  private void writeProgram(String name, String text) throws IOException {
    Path file = Files.writeString(folder.resolve(name), text);
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  /**
   * The script's output for a network of this age, on an engine that is idle unless {@code
   * overrides} say otherwise.
   */
  private String outputFor(Duration age, Map<String, String> overrides) throws Exception {
    var command = new ProcessBuilder("bash", folder.resolve("clear-networks").toString());
    Map<String, String> environment = command.environment();
    environment.remove("DOCKER_HOST");
    environment.merge("PATH", folder.toString(), (path, first) -> first + ":" + path);
    environment.put("CREATED", String.valueOf(Instant.now().minus(age).getEpochSecond()));
    environment.putAll(Map.of("CONNECTED", "0", "RUNNING", "", "USUAL", "this"));
    environment.putAll(overrides);
    Process process = command.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  private String outputFor(Map<String, String> overrides) throws Exception {
    return outputFor(Duration.ofHours(1), overrides);
  }

  @Test
  void an_idle_engine_that_keeps_an_empty_network_is_stopped() throws Exception {
    assertThat(outputFor(Map.of()))
        .contains("miscounted the endpoints of ordeal-1")
        .contains(STOPPED);
  }

  @Test
  void a_network_that_a_run_left_behind_is_reported() throws Exception {
    assertThat(outputFor(Map.of())).contains("removed network forgotten, left behind by a run");
  }

  @Test
  void an_engine_with_a_running_container_is_not_stopped() throws Exception {
    assertThat(outputFor(Map.of("RUNNING", "7"))).contains("ordeal-1").doesNotContain(STOPPED);
  }

  @Test
  void another_engine_than_the_usual_one_is_not_stopped() throws Exception {
    assertThat(outputFor(Map.of("USUAL", "another"))).contains("ordeal-1").doesNotContain(STOPPED);
  }

  @Test
  void a_network_in_use_or_just_created_is_ignored() throws Exception {
    assertThat(outputFor(Map.of("CONNECTED", "1"))).doesNotContain("ordeal-1");
    assertThat(outputFor(Duration.ofSeconds(1), Map.of())).doesNotContain("ordeal-1");
  }
}
