package dev.ordeal.simulation.agent;

import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.control.ServerComponents;
import dev.ordeal.agent.postgres.creation.AbandonedTimelines;
import dev.ordeal.agent.postgres.storage.SkippedTimelines;
import dev.ordeal.environment.WalChain;
import dev.ordeal.simulation.postgres.ArchiveQueue;
import dev.ordeal.simulation.postgres.SimulatedArchive;
import dev.ordeal.simulation.postgres.SimulatedServer;
import java.time.Duration;
import java.util.Optional;

/**
 * Simulates how the agent archives, in the background, the WAL files that a former primary has
 * left. Not simulated: the delay of its rejoin, and a lack of space.
 */
final class SimulatedBacklog {
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final SimulatedServer server;
  private final ServerComponents parts;
  private boolean archiving;

  SimulatedBacklog(SimulatedServer server, ServerComponents parts) {
    this.server = server;
    this.parts = parts;
    resume();
  }

  /** Before the data directory follows {@code source}, or is replaced. */
  void save(Optional<Upstream> source) {
    ArchiveQueue ready = server.data().ready();
    if (ready.names().isEmpty()) {
      return;
    }
    int abandoned =
        source.flatMap(leader -> AbandonedTimelines.first(parts, leader)).orElse(Integer.MAX_VALUE);
    for (String name : ready.names()) {
      if (WalChain.timelineOf(name) < abandoned) {
        ready
            .get(name)
            .filter(content -> !content.equals(SkippedTimelines.PLACEHOLDER))
            .ifPresent(content -> server.unarchived().add(name, content));
      }
      ready.remove(name);
    }
    resume();
  }

  private void resume() {
    if (!archiving && !server.unarchived().names().isEmpty()) {
      archiving = true;
      parts.group().spawn("archive remaining WAL", this::archive);
    }
  }

  private void archive() {
    ArchiveQueue saved = server.unarchived();
    while (!saved.names().isEmpty()) {
      parts.world().sleep(PAUSE);
      for (String name : saved.names()) {
        Optional<SimulatedArchive> archive = server.archive().reach(parts.world());
        if (archive.isPresent() && !saved.send(name, archive.get()) && name.endsWith(".history")) {
          saved.remove(name);
        }
      }
    }
    archiving = false;
  }
}
