package dev.ordeal.agent.policy.model;

import dev.ordeal.world.Moment;
import java.util.Optional;

/**
 * Since when the server has not answered.
 *
 * @param queries when the first unanswered query was sent; empty while queries are answered
 * @param connections the same of new connections, which a postmaster that hangs does not answer
 *     although open sessions go on; an error such as too many clients is an answer
 */
public record SilentSince(Optional<Moment> queries, Optional<Moment> connections) {
  public static final SilentSince NOT = new SilentSince(Optional.empty(), Optional.empty());
}
