package dev.ordeal.environment.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigurationFilesTest {
  @ParameterizedTest
  @ValueSource(strings = {"autobase", "pigsty", "percona"})
  void the_expanded_text_gives_the_same_plan_and_no_password(String source, @TempDir Path empty) {
    String text =
        """
        agent: { configuration-file: %1$s/patroni.yml, ttl: 40s }
        proxy: { configuration-file: %1$s/haproxy.cfg }
        """
            .formatted(source);

    String expanded = ConfigurationFiles.expanded(ConfiguredPlan.FILES.resolve("mine.yaml"), text);

    assertThat(ConfiguredPlan.of(empty, expanded).plan()).isEqualTo(ConfiguredPlan.of(text).plan());
    assertThat(expanded)
        .startsWith("# With the settings of patroni.yml, SHA-256 ")
        .contains("\n# With the settings of haproxy.cfg, SHA-256 ")
        .doesNotContain("not-to-be-copied", "198.18.", "/var/", "configuration-file");
  }

  @Test
  void a_text_without_configuration_files_stays_as_it_is() {
    String text = "nodes: 3 # three\nagent: { ttl: 5s }\n";
    assertThat(ConfigurationFiles.expanded(Path.of("mine.yaml"), text)).isEqualTo(text);
  }

  @Test
  void the_copy_of_a_compose_file_has_its_own() {
    String text = "compose: { file: mine.yaml }\nproxy: { configuration-file: a.cfg }\n";
    assertThat(ConfiguredPlan.of(text).errors())
        .contains(
            "mine.yaml:2:30: `configuration-file` is not supported for Compose environments;"
                + " remove it: the copy uses the configuration of the Compose project");
  }
}
