package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.Comparables;
import dev.ordeal.agent.policy.model.LeaseId;
import java.time.Duration;
import java.util.Optional;

/**
 * A lease as the store has granted it.
 *
 * @param timeToLive how long it lasts after a renewal; may be shorter or longer than requested
 * @param limitedBy the server's setting that made it differ from the request, such as {@code
 *     "ZooKeeper's maxSessionTimeout"}; empty if it was only rounded up
 */
public record Lease(LeaseId id, Duration timeToLive, Optional<String> limitedBy) {

  /** A lease that no setting of the server has limited. */
  public Lease(LeaseId id, Duration timeToLive) {
    this(id, timeToLive, Optional.empty());
  }

  /**
   * The time to live from which deadlines are derived. A longer lease does not extend them, since
   * other members may wait for no more than the cluster's {@code ttl}.
   */
  public Duration reliedOn(Duration requested) {
    return Comparables.min(requested, timeToLive);
  }
}
