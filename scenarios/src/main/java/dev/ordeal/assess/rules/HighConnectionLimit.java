package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import java.util.Optional;

/** A server's {@code maxconn} protects PostgreSQL only if it is within {@code max_connections}. */
final class HighConnectionLimit implements AdviceRule {
  private static final long USUAL_CONNECTIONS = 100;

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    long connections =
        situation
            .settings()
            .number("postgresql.parameters.max_connections")
            .orElse(USUAL_CONNECTIONS);
    return situation.settings().servers().stream()
        .filter(_ -> situation.settings().areKnown() && !situation.facts().pooler().orElse(true))
        .flatMap(server -> server.option("maxconn").stream())
        .filter(limit -> limit.number().filter(number -> number > connections).isPresent())
        .findFirst()
        .map(limit ->
            RuleResult.of(
                    new Advice(
                        "HAProxy lets %s sessions through (%s), but `max_connections` is %d"
                            .formatted(limit.text(), limit.position(), connections),
                        "Lower the servers' `maxconn` below `max_connections`.",
                        "Further clients wait in HAProxy's queue."))
                .warning(
                    "When all clients reconnect after a failover, the new primary can refuse some",
                    "a copy has only a few clients"));
  }

  @Override
  public String source() {
    return Sources.haproxy("5.2-maxconn");
  }
}
