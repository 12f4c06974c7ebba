package dev.ordeal.agent.postgres.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.Servers;
import dev.ordeal.agent.postgres.local.LocalServer;
import dev.ordeal.world.RealWorld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReplicaStreamingTest {
  private static final Optional<Upstream> NODE2 =
      Optional.of(new Upstream("node2", "node2.example", 5432, Optional.empty()));

  @TempDir Path folder;

  @Test
  void the_old_upstream_is_kept_if_the_new_one_cannot_be_written() throws IOException {
    Files.createDirectories(folder.resolve("data"));
    Files.writeString(folder.resolve("data/PG_VERSION"), "17\n");
    ServerComponents parts =
        LocalServer.of(RealWorld.of(1), Servers.in(folder, Servers.by("true", false, Map.of())))
            .parts();
    ReplicaStreaming streaming =
        new ReplicaStreaming(parts, new ConfigurationReload(parts), new ServerInspection(parts));
    Path obstacle = Servers.blockPasswordFile(folder);
    assertThatThrownBy(() -> streaming.follow(NODE2)).isInstanceOf(PortFailure.class);
    assertThat(parts.configuration().upstream()).isEmpty();
    Files.delete(obstacle);
    streaming.follow(NODE2);
    assertThat(parts.configuration().upstream()).isEqualTo(NODE2);
  }
}
