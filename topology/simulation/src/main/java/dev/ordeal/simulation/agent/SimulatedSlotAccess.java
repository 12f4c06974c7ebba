package dev.ordeal.simulation.agent;

import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.slots.LogicalSlotAccess;
import dev.ordeal.agent.postgres.slots.LogicalSlots;
import dev.ordeal.names.Lsn;
import dev.ordeal.simulation.postgres.SimulatedLogicalSlots;
import dev.ordeal.simulation.postgres.SimulatedServer;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The agent's statements about logical slots, on simulated servers. */
record SimulatedSlotAccess(
    SimulatedServer server, SimulatedLocalSession session, SimulatedUpstreams upstreams)
    implements LogicalSlotAccess {
  @Override
  public Set<String> origins() throws SQLException {
    return session.reach().data().logicalSlots().origins();
  }

  @Override
  public void createOrigin(String name) throws SQLException {
    primary().setOrigin(name, true);
  }

  @Override
  public void dropOrigin(String name) throws SQLException {
    primary().setOrigin(name, false);
  }

  @Override
  public void create(LogicalSlots.Wanted slot, Recording record) throws SQLException {
    if (!primary().data().logicalSlots().arePossible()) {
      throw new SQLException("logical decoding requires wal_level >= logical");
    }
    record.run();
    primary().data().logicalSlots().create(slot);
  }

  private SimulatedServer primary() throws SQLException {
    if (!session.reach().isPrimary()) {
      throw new SQLException("recovery is in progress");
    }
    return server;
  }

  @Override
  public void advance(LogicalSlots.Wanted slot, Lsn to) throws SQLException {
    session.reach().data().logicalSlots().advance(slot.name(), to.bytes());
  }

  @Override
  public OfLeader read(Upstream leader) throws SQLException {
    return ask(leader, _ -> {});
  }

  @Override
  public OfLeader fetch(Upstream leader, List<String> names, Lsn replayed) throws SQLException {
    return ask(leader, there -> server.data().logicalSlots().fetch(there, names));
  }

  private OfLeader ask(Upstream leader, Consumer<SimulatedLogicalSlots> also) throws SQLException {
    Optional<OfLeader> answer =
        upstreams.ask(
            leader,
            there -> {
              if (!there.isPrimary()) {
                return Optional.empty();
              }
              SimulatedLogicalSlots slots = there.data().logicalSlots();
              also.accept(slots);
              return Optional.of(new OfLeader(there.data().timelines().current(), slots.rows()));
            });
    return answer.orElseThrow(() -> new SQLException(leader.name() + " is not a primary"));
  }

  @Override
  public boolean installAtNextStart() {
    return server.data().logicalSlots().accept();
  }

  @Override
  public void discard() {
    server.data().logicalSlots().discard();
  }
}
