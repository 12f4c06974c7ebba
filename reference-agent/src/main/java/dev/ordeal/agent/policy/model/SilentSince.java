package dev.ordeal.agent.policy.model;

import dev.ordeal.world.Moment;
import java.util.Optional;

/**
 * Since when the server has not served.
 *
 * @param queries when the first unanswered query was sent; empty while queries are answered
 * @param impairment what is wrong with it although open sessions may go on, and for how long
 */
public record SilentSince(Optional<Moment> queries, Optional<Impairment> impairment) {
  public static final SilentSince NOT = new SilentSince(Optional.empty(), Optional.empty());
}
