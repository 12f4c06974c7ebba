package dev.ordeal.simulation.zookeeper;

import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.simulation.raft.RaftMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A running ZooKeeper member: leader, follower, or looking for a leader. Whenever it loses its role
 * it closes the connections of all clients, and it accepts none until it has a new one.
 */
final class ZooKeeperServer
    extends RaftMember<LoggedTransaction, DataTree.Applied, ZooKeeperServer> {
  /** How long an election takes at least (FastLeaderElection.finalizeWait). */
  private static final long ELECTION_NANOS = 200_000_000;

  private final SimulatedZooKeeper cluster;
  private final DataTree tree = new DataTree();
  private final List<ClientHandler> clients = new ArrayList<>();
  private @Nullable EnsembleRole role;
  private long searches;
  private boolean started;

  ZooKeeperServer(SimulatedZooKeeper cluster, NodeName name, OsProcess process) {
    super(cluster, name, process);
    this.cluster = cluster;
  }

  /** The nodes and sessions as this member has applied them. */
  DataTree tree() {
    return tree;
  }

  /** The role of this member, if it serves clients. */
  Optional<EnsembleRole> serving() {
    return Optional.ofNullable(role).filter(EnsembleRole::serves);
  }

  @Override
  protected void started() {
    started = true;
    process().host().listen(cluster.peerPort(), this);
    reviewRole();
  }

  @Override
  public void accept(Connection connection) {
    if (connection.link().port() == cluster.peerPort()) {
      connection.serveBy(this);
    } else {
      ClientHandler client = new ClientHandler(cluster, this, connection);
      clients.add(client);
      connection.whenLostByServer(() -> clients.remove(client));
    }
  }

  /** Another member wants to follow this one. */
  void admit(Connection connection, Follower follower) {
    if (role instanceof Leader leader) {
      leader.admit(connection, follower);
    } else {
      connection.closeByServer();
    }
  }

  void forget(ClientHandler client) {
    clients.remove(client);
  }

  /** Closes the connections of a session at this member. */
  void disconnect(long session) {
    clients.stream().filter(client -> client.holds(session)).toList().forEach(ClientHandler::close);
  }

  /** Watches fire before the client that caused the change is answered. */
  @Override
  protected DataTree.Applied apply(long index, LoggedTransaction transaction) {
    DataTree.Applied applied = tree.apply(index, transaction);
    applied.changes().forEach(change -> clients.forEach(client -> client.report(change)));
    if (transaction instanceof LoggedTransaction.CloseSession(long session)) {
      disconnect(session);
    }
    return applied;
  }

  @Override
  protected void becameLeader() {
    endRole();
    role = new Leader(this, cluster.timers(), cluster.members().size());
  }

  @Override
  protected void establishedLeadership() {
    if (role instanceof Leader leader) {
      leader.establish();
    }
  }

  @Override
  protected void leaderChanged() {
    endRole();
    after(0, this::reviewRole);
  }

  /** Gives up the role, and looks for a leader. */
  void resign() {
    forgetLeader();
  }

  private void endRole() {
    if (role != null) {
      role.end();
      role = null;
      List.copyOf(clients).forEach(ClientHandler::close);
    }
  }

  private void reviewRole() {
    if (!started) {
      return;
    }
    searches++;
    Optional<NodeName> leader = leader();
    if (leader.isEmpty()) {
      search(searches, ELECTION_NANOS);
    } else if (role == null && !isLeader()) {
      role = new Follower(cluster, this, leader.get());
    }
  }

  /** Starts elections with growing pauses, until those of the log itself are as frequent. */
  private void search(long number, long pause) {
    after(
        pause + cluster.random().nextLong(pause / 2),
        () -> {
          if (number == searches && leader().isEmpty()) {
            startElection();
            if (pause < cluster.settings().election()) {
              search(number, pause * 2);
            }
          }
        });
  }
}
