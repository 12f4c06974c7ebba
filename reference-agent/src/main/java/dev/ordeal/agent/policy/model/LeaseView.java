package dev.ordeal.agent.policy.model;

import static dev.ordeal.agent.policy.model.Comparables.max;
import static dev.ordeal.agent.policy.model.Comparables.min;

import dev.ordeal.world.Moment;
import java.util.Optional;

/**
 * This agent's lease as known to its {@code LeaseKeeper}.
 *
 * @param id lease id in the store; absent before the first grant and after its loss
 * @param demoteBy when a primary must begin to stop without a newer renewal, counted from the
 *     sending of the last successful one; before the first grant, the deadline of that grant
 * @param fenceBy when the guardian kills the server
 */
public record LeaseView(Optional<LeaseId> id, Moment demoteBy, Moment fenceBy) {
  /** This lease with the earlier deadlines of the two. */
  public LeaseView noLaterThan(LeaseView other) {
    return new LeaseView(id, min(demoteBy, other.demoteBy), min(fenceBy, other.fenceBy));
  }

  /** This lease with the later deadlines of the two. */
  public LeaseView noSoonerThan(LeaseView other) {
    return new LeaseView(id, max(demoteBy, other.demoteBy), max(fenceBy, other.fenceBy));
  }

  public boolean holds(Moment now) {
    return id.isPresent() && now.isBefore(demoteBy);
  }
}
