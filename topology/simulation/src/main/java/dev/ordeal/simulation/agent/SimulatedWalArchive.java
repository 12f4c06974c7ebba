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
  public boolean showsHistory(int timeline) {
    return parts.configuration().dynamic().hasArchive()
        && server
            .archive()
            .reach(parts.world())
            .flatMap(archive -> archive.get(WalChain.historyName(timeline)))
            .isPresent();
  }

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
