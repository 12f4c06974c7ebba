package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which variables go into the container of {@code docker/ordeal/run-on-engine-host}. */
class NeededVariablesTest {
  private static final Path SCRIPT =
      Path.of(System.getProperty("ordeal.home"), "docker/ordeal/needed-variables");

  @TempDir Path folder;

  private List<String> needed(Map<String, String> variables, Path... files) throws Exception {
    return needed(List.of(), variables, files);
  }

  private List<String> needed(List<String> arguments, Map<String, String> variables, Path... files)
      throws Exception {
    Path list = folder.resolve("list");
    Files.write(list, List.of(files).stream().map(file -> "." + file).toList());
    var command = new ProcessBuilder("bash", SCRIPT.toString(), list.toString());
    command.command().addAll(arguments);
    command.environment().keySet().retainAll(List.of("PATH"));
    command.environment().putAll(variables);
    Process process = command.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).isZero();
    return output.lines().toList();
  }

  @Test
  void secrets_stay_unless_a_file_names_them() throws Exception {
    Path compose = Files.writeString(folder.resolve("my compose.yaml"), "image: ${IMAGE:-x}");
    Path script = Files.writeString(folder.resolve("deploy.sh"), "echo $CLOUD_KEY");
    Map<String, String> variables = Map.of("IMAGE", "a", "CLOUD_KEY", "b", "NO_COLOR", "1");
    assertThat(needed(variables, compose, script)).containsExactlyInAnyOrder("IMAGE", "NO_COLOR");
  }

  @Test
  void only_the_assessment_of_a_url_gets_the_tls_settings_of_patronictl() throws Exception {
    Map<String, String> variables =
        Map.of("PATRONI_CTL_CACERT", "a", "PATRONI_CTL_INSECURE", "b", "PATRONI_CTL_PASSWORD", "c");
    assertThat(needed(List.of("assess", "https://db1:8008"), variables))
        .containsExactlyInAnyOrder("PATRONI_CTL_CACERT", "PATRONI_CTL_INSECURE");
    assertThat(needed(List.of("assess", "patroni.yml"), variables)).isEmpty();
  }

  @Test
  void what_tells_of_this_machine_stays() throws Exception {
    Path compose = Files.writeString(folder.resolve("compose.yml"), "volumes: [$HOME:/home]");
    assertThat(needed(Map.of("HOME", "/home/me", "DOCKER_HOST", "tcp://x"), compose)).isEmpty();
  }
}
