package dev.ordeal.language;

import dev.ordeal.checks.Check;
import dev.ordeal.checks.ProxyIsolated;
import dev.ordeal.checks.ReadsDistributed;
import dev.ordeal.checks.TrafficFiltered;
import dev.ordeal.checks.UnauthorizedClientsRefused;
import dev.ordeal.environment.fault.FaultType;
import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Values;
import java.util.List;
import java.util.Optional;

/** Rejects steps and promises that need a feature which the environment lacks. */
final class FeatureRules {
  private static final String SECURITY = "set `security: on` in an environment without `compose`";

  private FeatureRules() {}

  static void check(StepAction action, Position place, EnvironmentPlan plan, Problems problems) {
    if (action instanceof StepAction.Injection fault
        && List.of(FaultType.CUT_ARCHIVE, FaultType.SLOW_ARCHIVE).contains(fault.type())
        && !plan.hasArchive()
        && plan.offers(Capability.MANAGED_SETTINGS)) {
      problems.add(
          place,
          "`" + fault.type().yamlName() + "` needs a WAL archive",
          "set `archive: on` in the environment");
    }
    if (!(action instanceof StepAction.Injection fault) || !fault.type().needsSecurity()) {
      return;
    }
    Optional<ConnectionSecurity.Tls> tls = plan.security().tls();
    if (tls.isEmpty()) {
      problems.add(
          place, "`" + fault.type().yamlName() + "` needs certificates and accounts", SECURITY);
    } else if (fault.type() == FaultType.REVOKE_ACCESS && !tls.get().accessControl()) {
      problems.add(place, "`revoke-access` needs access control", "remove `access-control: off`");
    }
  }

  static void check(Values promises, EnvironmentPlan plan, Problems problems) {
    boolean hasOwnProxy =
        plan.offers(Capability.MANAGED_SETTINGS) && !plan.route().proxies().isEmpty();
    for (Field<Check> field : ScenarioForm.EACH_PROMISE) {
      if (promises.get(field).isEmpty()) {
        continue;
      }
      Position place = promises.keyOf(field);
      String name = "`" + field.name() + "`";
      switch (promises.need(field)) {
        case UnauthorizedClientsRefused _ when plan.security().tls().isEmpty() ->
            problems.add(place, name + " needs certificates and accounts", SECURITY);
        case ProxyIsolated _, TrafficFiltered _ when !hasOwnProxy ->
            problems.add(
                place,
                name + " needs an HAProxy that Ordeal starts",
                "use an environment without `compose` and `route`");
        case ReadsDistributed _ when plan.route().proxies().isEmpty() ->
            problems.add(
                place, name + " needs a proxy", "use an environment without `route: direct`");
        case ReadsDistributed(var algorithm)
            when algorithm == ReadsDistributed.Algorithm.SOURCE
                && !plan.route().proxies().getFirst().options().proxyProtocol() ->
            problems.add(
                place,
                "`by: source` needs clients with different addresses",
                "set `proxy: { proxy-protocol: on }` in the environment");
        default -> {}
      }
    }
  }
}
