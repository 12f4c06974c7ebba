package dev.ordeal.agent.postgres.creation;

import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.agent.postgres.control.Divergence;
import dev.ordeal.agent.postgres.control.ServerComponents;
import dev.ordeal.agent.postgres.storage.TimelineFork;
import java.sql.SQLException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the local timelines whose files must not be archived: the cluster uses their numbers, now
 * or later, so they could replace valid ones.
 */
public final class AbandonedTimelines {
  private static final Logger LOG = LoggerFactory.getLogger(AbandonedTimelines.class);

  private AbandonedTimelines() {}

  /** The lowest of them; empty if {@code source} is not known to be a primary. */
  public static Optional<Integer> first(ServerComponents parts, Upstream source) {
    try {
      TimelineFork.There there = parts.upstream().timelines(source);
      boolean duplicate =
          Divergence.compare(parts, source).equals(Optional.of(WalComparison.DUPLICATE_TIMELINE));
      return Optional.of(duplicate ? there.timeline() : there.timeline() + 1)
          .filter(_ -> there.isPrimary());
    } catch (SQLException e) {
      LOG.warn(
          "could not tell diverged WAL from other unarchived WAL; keeping both: {}",
          e.getMessage());
      return Optional.empty();
    }
  }
}
