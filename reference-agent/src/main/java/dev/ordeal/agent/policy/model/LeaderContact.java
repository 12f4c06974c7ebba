package dev.ordeal.agent.policy.model;

import dev.ordeal.world.Moment;
import java.util.Optional;

/**
 * The results of this node's probes of the leader's server.
 *
 * @param answered when the last probe that got an answer was sent
 * @param silentSince when the first probe after that was sent, if it has failed or is overdue;
 *     empty before the first answer, since this node may be unable to reach the server at all
 */
public record LeaderContact(Optional<Moment> answered, Optional<Moment> silentSince) {
  public static final LeaderContact NONE = new LeaderContact(Optional.empty(), Optional.empty());
}
