package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.names.Role;
import dev.ordeal.world.Moment;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** Snapshots and server states without observed values. */
final class Blank {
  private Blank() {}

  static NodeSnapshot node(Moment now) {
    return new NodeSnapshot(
        DynamicSettings.DEFAULTS,
        Tags.NONE,
        Optional.empty(),
        new NodeSnapshot.StoreRead(false, Instant.EPOCH, now),
        server(ServerState.STOPPED),
        false,
        MemberRole.UNINITIALIZED,
        new NodeSnapshot.Leadership(
            Optional.empty(), false, false, Optional.empty(), new TreeSet<>()),
        Optional.empty(),
        new NodeSnapshot.Restarts(Map.of(), Optional.empty()),
        new NodeSnapshot.LastCycle(now, "", ""));
  }

  static Server server(ServerState state) {
    return new Server(
        state,
        Optional.empty(),
        new Server.Data(Server.DataDirectory.EMPTY, Optional.empty(), false, false, false),
        new Server.Wal(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty()),
        new Server.Replication(Optional.empty(), false, List.of(), ""));
  }

  static Server primary(Server last) {
    return new Server(
        ServerState.RUNNING,
        Optional.of(Role.PRIMARY),
        new Server.Data(
            last.data().directory(),
            last.data().systemIdentifier(),
            false,
            false,
            last.data().diskFull()),
        new Server.Wal(
            last.wal().timeline(), last.wal().position(), Optional.empty(), Optional.empty()),
        new Server.Replication(
            Optional.empty(),
            false,
            last.replication().standbys(),
            last.replication().synchronousNames()));
  }

  static Server down(Server last) {
    return new Server(
        ServerState.CRASHED,
        Optional.empty(),
        new Server.Data(
            last.data().directory(),
            last.data().systemIdentifier(),
            false,
            last.data().standbySignal(),
            last.data().diskFull()),
        new Server.Wal(
            last.wal().timeline(), last.wal().position(), Optional.empty(), Optional.empty()),
        new Server.Replication(last.replication().upstream(), false, List.of(), ""));
  }
}
