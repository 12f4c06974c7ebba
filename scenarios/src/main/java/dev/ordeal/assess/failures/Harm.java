package dev.ordeal.assess.failures;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.ordeal.yaml.Scalars;

/** The kinds of harm that an assessment can observe under a failure, the worst first. */
public enum Harm {
  LOST_WRITES("acknowledged writes are lost"),
  MISROUTED("writes reach a read-only server"),
  NO_WRITES("writes do not resume by themselves"),
  TWO_PRIMARIES("two nodes accept writes"),
  NOT_RECOVERED("the cluster does not recover without an operator"),
  TOO_SLOW("writes resume later than the RTO"),
  FALSE_FAILOVER("the leader changes needlessly"),
  HANGING_SESSIONS("sessions hang on the old primary"),
  /** The run met the RTO, but the worst case does not. */
  AT_RISK("the settings allow a longer outage than the RTO");

  private final String clause;

  Harm(String clause) {
    this.clause = clause;
  }

  public String clause() {
    return clause;
  }

  @JsonValue
  public String word() {
    return Scalars.word(this);
  }
}
