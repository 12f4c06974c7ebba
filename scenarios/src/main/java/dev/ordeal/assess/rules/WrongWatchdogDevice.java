package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.ClusterSettings;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.promises.Capability;
import java.util.Optional;

/** Linux names its watchdog devices {@code /dev/watchdog} and {@code /dev/watchdogN}. */
final class WrongWatchdogDevice implements AdviceRule {
  private static final String KEY = "watchdog.device";

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    ClusterSettings settings = situation.settings();
    return settings.nodes().stream()
        .filter(_ -> situation.has(Capability.PATRONI) && situation.facts().watchdog().orElse(true))
        .filter(node ->
            settings
                .local(node, KEY)
                .filter(path -> path.startsWith("/") && !path.contains("watchdog"))
                .isPresent())
        .findFirst()
        .map(node ->
            RuleResult.of(
                    new Advice(
                        "`%s` (%s) is not the name of a watchdog device"
                            .formatted(settings.local(node, KEY).orElseThrow(), node.position(KEY)),
                        "Name the node's device, which is usually `/dev/watchdog`.",
                        ""))
                .risking(
                    "Patroni cannot use the watchdog, and in mode `required` does not lead",
                    situation.facts().watchdog().orElse(false),
                    NoWatchdog.NO_DEVICE));
  }

  @Override
  public String source() {
    return Sources.WATCHDOG;
  }
}
