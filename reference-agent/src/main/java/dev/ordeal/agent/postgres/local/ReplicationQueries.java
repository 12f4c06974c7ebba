package dev.ordeal.agent.postgres.local;

import dev.ordeal.agent.cycle.LivenessProbe;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.connection.LeaderConnection;
import dev.ordeal.agent.postgres.connection.ReplicationProbe;
import dev.ordeal.agent.postgres.control.UpstreamQueries;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.postgres.storage.TimelineFork;
import dev.ordeal.names.Lsn;
import java.sql.SQLException;

/** Queries other servers with the replication login. */
record ReplicationQueries(ServerSettings settings) implements UpstreamQueries {
  @Override
  public TimelineFork.There timelines(Upstream source) throws SQLException {
    return LeaderConnection.timelines(settings, source);
  }

  @Override
  public boolean hasWal(Upstream source, int timeline, Lsn next) throws SQLException {
    return LeaderConnection.hasWal(settings, source, timeline, next);
  }

  @Override
  public LivenessProbe probe(Upstream source) {
    return new ReplicationProbe(settings, source);
  }
}
