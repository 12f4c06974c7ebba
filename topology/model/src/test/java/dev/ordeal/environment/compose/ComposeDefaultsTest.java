package dev.ordeal.environment.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A project has the files that {@code docker compose up} reads in its folder. */
class ComposeDefaultsTest {
  @TempDir private Path folder;
  private final Map<String, String> variables = new HashMap<>();

  private ComposeDefaults defaults() {
    return new ComposeDefaults(folder, name -> Optional.ofNullable(variables.get(name)));
  }

  private void write(String... names) throws IOException {
    for (String name : names) {
      Files.writeString(folder.resolve(name), "");
    }
  }

  private List<String> filesWith(String given) throws ComposeFailed {
    return defaults().filesWith(folder.resolve(given)).stream()
        .map(file -> folder.relativize(file).toString())
        .toList();
  }

  @Test
  void the_override_file_belongs_to_the_default_file_only() throws Exception {
    write("compose.yaml", "docker-compose.yml", "production.yml", "docker-compose.override.yml");

    assertThat(filesWith("compose.yaml"))
        .containsExactly("compose.yaml", "docker-compose.override.yml")
        .isEqualTo(filesWith(""));
    assertThat(filesWith("docker-compose.yml")).containsExactly("docker-compose.yml");
    assertThat(filesWith("production.yml")).containsExactly("production.yml");
  }

  @Test
  void the_variable_with_files_replaces_the_default_files() throws Exception {
    write("compose.yaml", "compose.override.yaml");
    variables.put("COMPOSE_FILE", "compose.yaml;./parts/proxy.yaml");
    variables.put("COMPOSE_PATH_SEPARATOR", ";");

    assertThat(filesWith("compose.yaml")).containsExactly("compose.yaml", "parts/proxy.yaml");
    assertThat(filesWith("other.yaml")).containsExactly("other.yaml");
  }

  @Test
  void profiles_come_from_their_variable() {
    assertThat(defaults().profiles()).isEmpty();
    variables.put("COMPOSE_PROFILES", "ha, backup");
    assertThat(defaults().profiles()).containsExactly("ha", "backup");
  }

  @Test
  void a_folder_without_a_compose_file_is_refused() throws IOException {
    write("compose.override.yaml");

    assertThatThrownBy(() -> filesWith("")).hasMessageContaining("could not find a Compose file");
  }
}
