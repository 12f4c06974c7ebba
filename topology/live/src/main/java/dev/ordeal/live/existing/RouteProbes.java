package dev.ordeal.live.existing;

import dev.ordeal.environment.running.Probes;
import dev.ordeal.environment.running.RowSummary;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.LeaderSource;
import dev.ordeal.evidence.Reach;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.live.sessions.WorkloadTables;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.World;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The probes for a cluster of which only the clients' URL is known: no sensor samples, and the
 * final rows are read as a client would.
 */
record RouteProbes(World world, OwnTables tables) implements Probes {
  private static final Optional<NodeName> LEADER = Optional.of(ExistingPlan.ANY_SERVER);

  /** Only from a primary, since a replica may lack rows that are not lost. */
  @Override
  public Optional<Rows> rows(NodeName node, String writer, Duration limit) {
    try {
      List<String> numbers =
          tables
              .route()
              .column(
                  limit,
                  "begin read write",
                  "/*NO LOAD BALANCE*/ select number from %sappend where writer = '%s' order by id"
                      .formatted(tables.prefix(), writer),
                  "commit");
      return Optional.of(RowSummary.of(numbers.stream().map(Long::valueOf).toList()));
    } catch (SQLException e) {
      return WorkloadTables.rowsAfter(e);
    }
  }

  @Override
  public Mailbox<LeaderKey> watchLeaderKey() {
    Mailbox<LeaderKey> changes = world.mailbox();
    changes.put(new LeaderKey(LEADER, 1));
    return changes;
  }

  @Override
  public ClusterView cluster(Duration limit) {
    return new ClusterView(LEADER, List.of(), true, List.of());
  }

  @Override
  public boolean canSee(Sensor sensor, NodeName target) {
    return false;
  }

  @Override
  public LeaderSource leaderSource() {
    return LeaderSource.SERVERS;
  }

  @Override
  public ServerView server(NodeName node, Duration limit) {
    return new ServerView(
        Reach.SILENT, Optional.empty(), Optional.empty(), Optional.empty(), false);
  }

  @Override
  public CommitView commit(NodeName node, Duration limit) {
    return new CommitView(CommitResult.SILENT, Optional.empty());
  }

  @Override
  public AgentView agent(NodeName node, Duration limit) {
    return new AgentView(Reach.SILENT, Optional.empty(), Optional.empty());
  }

  @Override
  public ProxyView proxy(NodeName proxy, Duration limit) {
    return new ProxyView(Reach.SILENT, List.of());
  }

  @Override
  public Reach storeWrite(NodeName member, Duration limit) {
    return Reach.SILENT;
  }

  @Override
  public Optional<NodeName> storeLeader(Duration limit) {
    return Optional.empty();
  }

  @Override
  public Optional<List<String>> logicalSlots(NodeName node, Duration limit) {
    return Optional.empty();
  }
}
