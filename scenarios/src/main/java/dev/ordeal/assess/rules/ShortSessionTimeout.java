package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.yaml.Quantity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** HAProxy cannot tell an idle session or a long query from a dead peer, and closes them all. */
final class ShortSessionTimeout implements AdviceRule {
  /** Pools usually keep an idle session for longer. */
  private static final Duration SHORT = Duration.ofMinutes(5);

  /** Such a value usually lacks its unit, and so means milliseconds. */
  private static final Duration UNUSABLE = Duration.ofSeconds(2);

  private static final String ADVISED = "30m";

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    boolean hasTunnel =
        situation.settings().writes().flatMap(each -> each.timeout("tunnel")).isPresent();
    List<String> names = hasTunnel ? List.of("tunnel") : List.of("client", "server");
    return situation
        .proxy()
        .map(proxy -> proxy.connections().idleTimeout())
        .filter(timeout -> timeout.compareTo(SHORT) < 0)
        .map(timeout ->
            RuleResult.of(
                    new Advice(
                        "HAProxy closes a session that is silent for " + Quantity.text(timeout),
                        names.stream()
                            .map(name -> "`timeout %s %s`".formatted(name, ADVISED))
                            .collect(
                                Collectors.joining(
                                    " and ",
                                    "Set ",
                                    " for writes, and check those of the other ports.")),
                        "A session whose client has vanished stays open for that long.",
                        names.stream().map(name -> Setting.timeout(name, ADVISED)).toList()))
                .predicting(Harm.DROPPED_SESSIONS, StandardFailure.IDLE_SESSIONS)
                .risking(
                    "Ordinary queries fail",
                    timeout.compareTo(UNUSABLE) < 0,
                    "the queries of a copy are short"));
  }

  @Override
  public String source() {
    return Sources.haproxy("4.2-timeout%20client");
  }
}
