package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.cycle.LivenessProbe;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.storage.TimelineFork;
import dev.ordeal.names.Lsn;
import java.sql.SQLException;

/** The port to replication connections to other servers. */
public interface UpstreamQueries {
  /** The timeline and history of {@code source}. */
  TimelineFork.There timelines(Upstream source) throws SQLException;

  /** Whether {@code source} can stream WAL from {@code next}. */
  boolean hasWal(Upstream source, int timeline, Lsn next) throws SQLException;

  /** Does not connect yet. */
  LivenessProbe probe(Upstream source);
}
