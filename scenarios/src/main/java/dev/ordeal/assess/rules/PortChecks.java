package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.environment.configuration.HaproxyCheck;
import dev.ordeal.environment.configuration.HaproxyServer;
import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.promises.Capability;
import java.util.List;
import java.util.Optional;

/** Every running server passes a check of its port, and one without a check is always up. */
final class PortChecks implements AdviceRule {
  /** The diagnosis of any reason for which replicas get writes. */
  static RuleResult misrouting(String cause) {
    return RuleResult.of(
            new Advice(
                cause,
                "Check `GET /primary` on the port of the REST API, for every server.",
                "A node gets no connections while its agent is down.",
                Setting.AGENT_CHECK))
        .explaining(finding ->
            finding.harm() == Harm.MISROUTED
                || finding.is(StandardFailure.POWER_LOSS, Harm.NO_WRITES)
                || finding.is(StandardFailure.SWITCHOVER, Harm.NO_WRITES));
  }

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    Optional<HaproxyServer> unchecked =
        situation.settings().servers().stream()
            .filter(
                server -> !server.isChecked() && !server.has("track") && !server.has("disabled"))
            .findFirst();
    boolean checksPorts = checksOnlyPorts(situation);
    return misrouting(
            checksPorts || unchecked.isEmpty()
                ? "HAProxy does not ask the agents which node is the primary"
                : "the server `%s` has no `check` (%s)"
                    .formatted(unchecked.get().name(), unchecked.get().line().position()))
        .predicting(Harm.MISROUTED, StandardFailure.SWITCHOVER)
        .when(situation.has(Capability.REPLICA) && (checksPorts || unchecked.isPresent()));
  }

  /** Whether a standby is marked up before its promotion, even with the advice so far. */
  static boolean keepsStandbysUp(Situation situation) {
    return checksOnlyPorts(situation)
        && situation
            .settings()
            .advised(Setting.Place.HAPROXY, Setting.AGENT_CHECK.name())
            .isEmpty();
  }

  private static boolean checksOnlyPorts(Situation situation) {
    return situation
        .proxy()
        .map(proxy -> proxy.check() == ProxyPlan.Check.TCP)
        .or(() ->
            situation
                .settings()
                .writes()
                .map(section -> HaproxyCheck.of(section).kind())
                .map(List.of(HaproxyCheck.Kind.TCP, HaproxyCheck.Kind.POSTGRESQL)::contains))
        .orElse(false);
  }

  @Override
  public String source() {
    return Sources.REST_API;
  }
}
