package dev.ordeal.agent.postgres.control;

import static dev.ordeal.agent.cycle.Ports.port;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.configuration.DynamicReader;
import dev.ordeal.agent.configuration.Local;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.Servers;
import dev.ordeal.agent.postgres.connection.ServerAnswer;
import dev.ordeal.agent.postgres.local.LocalServer;
import dev.ordeal.agent.postgres.process.ServerProcess;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.postgres.storage.TimelineFiles;
import dev.ordeal.agent.postgres.storage.WalFolder;
import dev.ordeal.world.RealWorld;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReplicaStreamingTest {
  private static final Optional<Upstream> NODE2 =
      Optional.of(new Upstream("node2", "node2.example", 5432, Optional.empty()));

  private static final String RESTORE_COMMAND = "cp /archive/%f %p";

  @TempDir Path folder;
  private ServerSettings settings;
  private ServerComponents stopped;

  @BeforeEach
  void createDataDirectory() throws IOException {
    Files.createDirectories(folder.resolve("data"));
    Files.writeString(folder.resolve("data/PG_VERSION"), "17\n");
    settings = Servers.in(folder, Servers.by("true", false, Map.of()));
    stopped = LocalServer.of(RealWorld.of(1), settings).parts();
  }

  @Test
  void the_old_upstream_is_kept_if_the_new_one_cannot_be_written() throws IOException {
    ReplicaStreaming streaming = streaming(stopped);
    Path obstacle = Servers.blockPasswordFile(folder);
    assertThatThrownBy(() -> streaming.follow(NODE2)).isInstanceOf(PortFailure.class);
    assertThat(stopped.configuration().upstream()).isEmpty();
    Files.delete(obstacle);
    streaming.follow(NODE2);
    assertThat(stopped.configuration().upstream()).isEqualTo(NODE2);
  }

  @Test
  void nothing_can_be_restored_from_the_archive_while_an_incomplete_segment_is_removed() {
    List<String> duringRemoval = new ArrayList<>();
    ServerComponents parts = standbyWithFragment(() -> duringRemoval.add(configuration()));
    Map<String, Object> recovery = Map.of("restore_command", RESTORE_COMMAND);
    parts
        .configuration()
        .use(
            DynamicReader.of(
                Map.of("postgresql", Map.of("recovery_conf", recovery)), Local.minimal()));

    assertThat(streaming(parts).removeFragments()).containsExactly("fragment");

    assertThat(duringRemoval).singleElement().asString().doesNotContain(RESTORE_COMMAND);
    assertThat(configuration()).contains(RESTORE_COMMAND);
  }

  private static ReplicaStreaming streaming(ServerComponents parts) {
    return new ReplicaStreaming(parts, new ConfigurationReload(parts), new ServerInspection(parts));
  }

  private String configuration() {
    try {
      return Files.readString(folder.resolve("data/postgresql.conf"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A running standby whose recovery sleeps, with real configuration files. */
  private ServerComponents standbyWithFragment(Runnable onRemoval) {
    WalFolder wal =
        port(
            WalFolder.class,
            method ->
                switch (method) {
                  case "newSearch" -> port(WalFolder.Search.class, _ -> Optional.empty());
                  case "removeFragments" -> {
                    onRemoval.run();
                    yield List.of("fragment");
                  }
                  default -> true;
                });
    var instance = new ServerAnswer.Instance("", 170_000, Optional.empty());
    var status = new ServerAnswer(instance, 1, Optional.empty(), Optional.empty(), "", List.of());
    LocalQueries queries =
        port(
            LocalQueries.class,
            method ->
                switch (method) {
                  case "status" -> status;
                  case "loadedAt" -> "";
                  default -> true;
                });
    return ServerComponents.of(
        stopped.world(),
        stopped.group(),
        settings.scope(),
        settings.name(),
        settings::commands,
        new ServerComponents.Ports(
            port(ServerProcess.class, _ -> true),
            port(DataFiles.class, _ -> new TimelineFiles(wal)),
            stopped.configuration(),
            queries,
            stopped.upstream()));
  }
}
