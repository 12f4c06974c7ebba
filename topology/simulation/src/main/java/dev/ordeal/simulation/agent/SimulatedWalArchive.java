package dev.ordeal.simulation.agent;

import dev.ordeal.agent.postgres.control.ServerComponents;
import dev.ordeal.agent.postgres.control.WalArchive;
import dev.ordeal.environment.WalChain;
import dev.ordeal.simulation.postgres.SimulatedServer;
import java.util.Optional;

/** The archive commands that the agent of a simulated node runs. */
record SimulatedWalArchive(SimulatedServer server, ServerComponents parts) implements WalArchive {
  @Override
  public boolean isUsed() {
    return server.data().files().archives();
  }

  @Override
  public Optional<String> history(int timeline) {
    if (!parts.configuration().dynamic().hasArchive()) {
      return Optional.empty();
    }
    return server
        .archive()
        .reach(parts.world())
        .flatMap(archive -> archive.get(WalChain.historyName(timeline)));
  }

  @Override
  public boolean addSegment() {
    var waiting = server.data().ready();
    Optional<String> oldest =
        waiting.names().stream().filter(name -> !name.endsWith(".history")).findFirst();
    return oldest.isPresent()
        && server
            .archive()
            .reach(parts.world())
            .filter(archive -> waiting.send(oldest.get(), archive))
            .isPresent();
  }

  /** A simulated promotion leaves no partial segment. */
  @Override
  public boolean isPartialQueued() {
    return false;
  }

  @Override
  public void dequeuePartial() {}

  @Override
  public boolean addHistory(int timeline) {
    Optional<String> text = server.data().history(timeline);
    return text.isPresent()
        && server
            .archive()
            .reach(parts.world())
            .filter(archive -> archive.put(WalChain.historyName(timeline), text.get()))
            .isPresent();
  }

  @Override
  public String lastSegment() {
    return server.data().ready().lastSegment();
  }
}
