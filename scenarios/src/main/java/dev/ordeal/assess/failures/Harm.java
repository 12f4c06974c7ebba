package dev.ordeal.assess.failures;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.ordeal.yaml.Scalars;

/** The kinds of harm that an assessment can predict or observe under a failure, the worst first. */
public enum Harm {
  LOST_WRITES("acknowledged writes are lost"),
  NOT_RESTORABLE("the backup cannot be restored completely"),
  MISSED_CHANGES("the consumer of a logical slot misses changes"),
  MISROUTED("writes reach a read-only server"),
  NO_WRITES("writes do not resume by themselves"),
  TWO_PRIMARIES("two nodes accept writes"),
  NOT_RECOVERED("the cluster does not recover without an operator"),
  TOO_SLOW("writes resume later than the RTO"),
  NO_ALERT("no alert fires, or it does not resolve"),
  FAILED_REQUESTS("requests of clients fail"),
  FALSE_FAILOVER("the leader changes needlessly"),
  HANGING_SESSIONS("sessions hang on the old primary"),
  /** The worst case exceeds the RTO, although no run has. */
  AT_RISK("writes can resume later than the RTO"),
  DROPPED_SESSIONS("the proxy closes healthy sessions");

  private final String clause;

  Harm(String clause) {
    this.clause = clause;
  }

  /** Whether a cluster that comes to this harm misses {@code objective}. */
  public boolean misses(RecoveryObjective objective) {
    return this == LOST_WRITES ? objective.rpo().isPresent() : this != DROPPED_SESSIONS;
  }

  public String clause() {
    return clause;
  }

  @JsonValue
  public String word() {
    return Scalars.word(this);
  }
}
