package dev.ordeal.environment.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.StoreKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImportedFilesTest {
  @ParameterizedTest
  @ValueSource(strings = {"autobase", "pigsty", "percona"})
  void the_expanded_text_gives_the_same_plan_and_no_password(String source, @TempDir Path empty) {
    String text =
        """
        agent: { configuration-file: %1$s/patroni.yml, ttl: 40s }
        proxy: { configuration-file: %1$s/haproxy.cfg, rise: 1 }
        """
            .formatted(source);

    String expanded = ImportedFiles.expanded(ConfiguredPlan.FILES.resolve("mine.yaml"), text);

    assertThat(ConfiguredPlan.of(empty, expanded).plan()).isEqualTo(ConfiguredPlan.of(text).plan());
    assertThat(expanded)
        .startsWith("# With the settings of patroni.yml, SHA-256 ")
        .contains("\n# With the settings of haproxy.cfg, SHA-256 ")
        .doesNotContain("not-to-be-copied", "198.18.", "/var/", "configuration-file");
  }

  @Test
  void a_stored_copy_of_an_environment_stays_readable() throws IOException {
    String stored = Files.readString(ConfiguredPlan.FILES.resolve("edb/kept-environment.yaml"));

    assertThat(ConfiguredPlan.of(stored).plan())
        .isEqualTo(ConfiguredPlan.of("proxy: { configuration-file: edb/haproxy.cfg }").plan());
  }

  @Test
  void damaged_settings_of_a_kept_proxy_are_bad_input() {
    assertThat(
            ConfiguredPlan.of("proxy: { imported: { sha256: x, model: { writes: 3 } } }").errors())
        .containsExactly(
            "mine.yaml:1:20: the imported settings of the proxy are damaged;"
                + " replace them by `configuration-file`");
  }

  @Test
  void plans_differ_if_only_the_text_of_the_proxy_does(@TempDir Path folder) throws IOException {
    String text = Files.readString(ConfiguredPlan.FILES.resolve("percona/haproxy.cfg"));
    String environment = "proxy: { configuration-file: haproxy.cfg }";
    Files.writeString(folder.resolve("haproxy.cfg"), text);
    var before = ConfiguredPlan.of(folder, environment).plan();
    Files.writeString(folder.resolve("haproxy.cfg"), text + "option nolinger\n");

    assertThat(ConfiguredPlan.of(folder, environment).plan()).isNotEqualTo(before);
  }

  @Test
  void a_text_without_configuration_files_stays_as_it_is() {
    String text = "nodes: 3 # three\nagent: { ttl: 5s }\n";
    assertThat(ImportedFiles.expanded(Path.of("mine.yaml"), text)).isEqualTo(text);
  }

  @Test
  void the_copy_of_a_compose_file_has_its_own() {
    String text = "compose: { file: mine.yaml }\nproxy: { configuration-file: a.cfg }\n";
    assertThat(ConfiguredPlan.of(text).errors())
        .contains(
            "mine.yaml:2:30: `configuration-file` is not supported for Compose environments;"
                + " remove it: the copy uses the configuration of the Compose project");
  }

  @Test
  void the_store_is_that_of_the_file_unless_the_environment_names_one(@TempDir Path folder)
      throws IOException {
    Files.writeString(
        folder.resolve("patroni.yml"),
        "scope: shop\nconsul: { host: localhost }\nbootstrap: { dcs: { ttl: 30 } }\n");
    String environment = "agent: { configuration-file: patroni.yml }\n";

    assertThat(ConfiguredPlan.of(folder, environment).plan().store().kind())
        .isEqualTo(StoreKind.CONSUL);
    assertThat(ImportedFiles.expanded(folder.resolve("mine.yaml"), environment))
        .contains("store: {\"timers\": \"default\", \"kind\": \"consul\"}");
    assertThat(
            ConfiguredPlan.of(folder, environment + "store: { kind: etcd }").plan().store().kind())
        .isEqualTo(StoreKind.ETCD);
    assertThat(ConfiguredPlan.of(folder, environment + "store: { kind: etcd }").notes())
        .anyMatch(note ->
            note.endsWith(
                "it is written for consul, but the environment file has etcd; set `store: { kind:"
                    + " consul }` there"));
    assertThat(ConfiguredPlan.of(folder, environment + "store: { kind: consul }").notes())
        .isNotEmpty()
        .noneMatch(note -> note.contains("written for"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "store: { heartbeat: 50ms }",
        "store: { election-timeout: 2s }",
        "store: { pre-vote: off }",
        "store: { image: 'quay.io/coreos/etcd:v3.5.0' }",
        "store: { members: [etcd1] }",
        "versions: { etcd: '3.5' }"
      })
  void an_environment_that_configures_etcd_keeps_it(String setting, @TempDir Path folder)
      throws IOException {
    Files.writeString(folder.resolve("patroni.yml"), "scope: shop\nconsul: { host: localhost }\n");

    var read = ConfiguredPlan.of(folder, "agent: { configuration-file: patroni.yml }\n" + setting);

    assertThat(read.plan().store().kind()).isEqualTo(StoreKind.ETCD);
    assertThat(read.notes()).anyMatch(note -> note.contains("written for consul"));
  }
}
