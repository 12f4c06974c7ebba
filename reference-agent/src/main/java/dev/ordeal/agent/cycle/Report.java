package dev.ordeal.agent.cycle;

import dev.ordeal.names.Lsn;
import dev.ordeal.world.Moment;
import java.util.Optional;
import java.util.SortedMap;

/** A message of a job or a REST request to the cycle, which alone changes {@link AgentState}. */
sealed interface Report {
  /** A request that hands over or releases the leader key got no answer, and may still succeed. */
  record KeyMayPass() implements Report {}

  /**
   * How the WAL of the stopped server compares with its leader's.
   *
   * @param result empty if an earlier result no longer applies
   */
  record WalCompared(Optional<Rejoin.Comparison> result) implements Report {}

  /**
   * A checkpoint was written.
   *
   * @param promotions how many promotions had begun before it
   */
  record CheckpointWritten(long promotions) implements Report {}

  /** This node has accepted a leader by failsafe mode, with the positions of its slots. */
  record FailsafeLeader(String name, SortedMap<String, Lsn> slots, Moment until)
      implements Report {}

  /** The server is about to start with diverged WAL, which could not be rewound. */
  record StartsUnrepaired() implements Report {}
}
