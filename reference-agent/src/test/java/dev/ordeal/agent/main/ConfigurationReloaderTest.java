package dev.ordeal.agent.main;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordeal.agent.configuration.BadConfiguration;
import dev.ordeal.agent.configuration.ConfigurationReader;
import dev.ordeal.agent.configuration.LocalConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ConfigurationReloaderTest {
  private static final String FILE =
      """
      scope: orders
      name: node1
      restapi: {listen: 0.0.0.0:8008, connect_address: node1:8008}
      etcd3: {hosts: 'etcd1:2379'}
      postgresql:
        listen: 0.0.0.0:5432
        connect_address: node1:5432
        data_dir: /data
        authentication:
          superuser: {username: postgres, password: secret}
          replication: {username: replicator, password: hidden}
      """;

  @TempDir private Path folder;
  private final KeptLog log = new KeptLog();
  private final List<LocalConfiguration> taken = new ArrayList<>();
  private ConfigurationReloader reloading;

  @BeforeEach
  void started() throws IOException, BadConfiguration {
    write(FILE);
    reloading = new ConfigurationReloader(read(), this::read, log);
    reloading.onChange(taken::add);
  }

  private void write(String text) throws IOException {
    Files.writeString(folder.resolve("agent.yml"), text);
  }

  private LocalConfiguration read() throws BadConfiguration {
    return ConfigurationReader.read(
        Optional.of(folder.resolve("agent.yml")), Map.of("HOME", "/home/dba"));
  }

  @Test
  void new_tags_are_applied_and_the_listener_is_notified() throws IOException {
    write(FILE + "tags: {nofailover: true}\n");
    reloading.reload();
    assertThat(reloading.configuration().tags().noFailover()).isTrue();
    assertThat(taken).containsExactly(reloading.configuration());
    assertThat(log.messages()).containsExactly("reloaded the configuration file");
  }

  @Test
  void a_slow_reload_does_not_overwrite_a_later_one() throws InterruptedException {
    List<Boolean> applied = new ArrayList<>();
    var later = new Thread(reloading::reload);
    reloading.onChange(fresh -> {
      if (!fresh.tags().noFailover()) {
        write(FILE + "tags: {nofailover: true}\n");
        later.start();
        await("the later reload waits or ends")
            .until(() -> later.getState() == Thread.State.BLOCKED || !later.isAlive());
      }
    });
    reloading.onChange(fresh -> applied.add(fresh.tags().noFailover()));
    reloading.reload();
    assertThat(later.join(Duration.ofSeconds(20))).as("the later reload has ended").isTrue();
    assertThat(applied).containsExactly(false, true);
  }

  @Test
  void a_component_that_cannot_be_reloaded_does_not_hold_up_the_others() {
    reloading.onChange(_ -> {
      throw new IOException("no certificate");
    });
    reloading.onChange(taken::add);
    reloading.reload();
    assertThat(taken).hasSize(2);
    assertThat(log.messages()).singleElement().asString().contains("no certificate");
  }

  @Test
  void another_kind_of_store_is_not_applied() throws IOException {
    write(FILE.replace("etcd3:", "zookeeper:"));
    reloading.reload();
    assertThat(taken).isEmpty();
    assertThat(log.messages()).singleElement().asString().contains("changing the kind of DCS");
  }

  @Test
  void contradicting_tags_are_reported() throws IOException {
    write(FILE + "tags: {nofailover: false, failover_priority: 0}\n");
    reloading.reload();
    assertThat(log.messages())
        .hasSize(2)
        .first()
        .asString()
        .startsWith("Conflicting configuration between nofailover: False");
  }

  /** In the member key, as {@code patronictl list} shows it. */
  @Test
  void tags_that_are_off_are_not_shown() throws IOException {
    write(FILE + "tags: {nofailover: false, clonefrom: true, zone: a}\n");
    reloading.reload();
    assertThat(reloading.tags().written()).isEqualTo(Map.of("clonefrom", true, "zone", "a"));
  }

  @Test
  void an_invalid_file_changes_nothing_and_its_line_is_reported() throws IOException {
    write(FILE.replace("data_dir: /data", "data_dir: [1"));
    reloading.reload();
    assertThat(reloading.configuration().postgresql().files().dataDirectory()).hasToString("/data");
    assertThat(log.messages()).isNotEmpty().first().asString().contains("agent.yml:");
    assertThat(taken).isEmpty();
  }

  @Test
  void the_name_of_a_running_node_cannot_change() throws IOException {
    write(FILE.replace("name: node1", "name: node7") + "tags: {nofailover: true}\n");
    reloading.reload();
    assertThat(reloading.configuration().name()).isEqualTo("node1");
    assertThat(reloading.configuration().tags().noFailover()).isFalse();
    assertThat(log.messages()).singleElement().asString().contains("requires a restart");
  }
}
