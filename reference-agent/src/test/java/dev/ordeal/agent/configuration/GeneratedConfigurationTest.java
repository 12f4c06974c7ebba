package dev.ordeal.agent.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.configuration.GeneratedConfiguration.Host;
import dev.ordeal.agent.configuration.GeneratedConfiguration.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GeneratedConfigurationTest {
  private static final Host HOST = new Host("node1", "198.18.0.11");

  @TempDir private Path folder;

  /** The problems once the user has filled in the marked values. */
  private List<String> problems(String text) throws IOException {
    assertThat(text).contains("FIXME");
    Path file = folder.resolve("generated.yml");
    Files.writeString(
        file,
        text.replace("hosts: '#FIXME'", "hosts: 198.18.0.21:2379")
            .replace("data_dir: '#FIXME'", "data_dir: /var/lib/postgresql/data")
            .replace("bin_dir: /usr/lib/postgresql/17/bin", "bin_dir: ''")
            .replace("'#FIXME'", "filled-in"));
    return ConfigurationCheck.of(Optional.of(file), Map.of()).problems();
  }

  @Test
  void a_sample_is_good_once_it_is_filled_in() throws IOException {
    String sample = GeneratedConfiguration.sample(HOST, Map.of());
    assertThat(problems(sample)).isEmpty();
    assertThat(sample).contains("name: node1", "connect_address: 198.18.0.11:8008", "ttl: 30");
  }

  @Test
  void variables_have_the_last_word() throws IOException {
    String sample =
        GeneratedConfiguration.sample(
            HOST, Map.of("PATRONI_SCOPE", "orders", "PATRONI_ETCD3_HOST", "198.18.0.21:2379"));
    assertThat(sample).contains("scope: orders", "host: 198.18.0.21:2379").doesNotContain("hosts:");
    assertThat(problems(sample)).isEmpty();
  }

  @Test
  void what_a_server_runs_by_goes_where_it_belongs() throws IOException {
    var server =
        new RunningServer(
            Map.of(
                "cluster_name", "orders",
                "data_directory", "/data",
                "listen_addresses", "*",
                "port", "5433",
                "max_connections", "300",
                "archive_command", "cp %p /archive/%f"),
            Map.of("username", "postgres", "password", "secret"),
            "/usr/lib/postgresql/17/bin",
            List.of("local all all peer"),
            List.of());
    String text = GeneratedConfiguration.of(server, HOST, Map.of());
    Map<String, Object> read =
        PlainYaml.read("generated", text, new dev.ordeal.yaml.Problems()).values();
    assertThat(read).containsEntry("scope", "orders");
    assertThat(at(read, "bootstrap", "dcs", "postgresql", "parameters"))
        .isEqualTo(Map.of("max_connections", "300"));
    assertThat(at(read, "postgresql", "parameters"))
        .isEqualTo(Map.of("archive_command", "cp %p /archive/%f"));
    assertThat(at(read, "postgresql", "listen")).isEqualTo("*:5433");
    assertThat(at(read, "postgresql", "pg_hba")).isEqualTo(List.of("local all all peer"));
    assertThat(problems(text)).isEmpty();
  }

  private static Object at(Object map, String... path) {
    Object found = map;
    for (String key : path) {
      found = Objects.requireNonNull(((Map<?, ?>) found).get(key), key);
    }
    return found;
  }
}
