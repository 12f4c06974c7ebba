package dev.ordeal.language;

import dev.ordeal.environment.configuration.ImportedProxy;
import dev.ordeal.environment.configuration.ProxyModel;
import dev.ordeal.environment.plan.ClientRoute;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.PoolerPlan;
import dev.ordeal.environment.plan.ProxyOptions;
import dev.ordeal.environment.plan.StoredInput;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Values;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Checks that an environment admits the idle clients of a scenario. */
record IdleClientRules(Values workload, int clients, EnvironmentPlan plan, Problems problems) {
  /** The fewest connections that the other clients, the agent and the sensors need. */
  private static final int LEAST_RESERVE = 20;

  /** What a hint recommends for them. */
  private static final int RESERVE = 100;

  private static final int USUAL_MAX_CONNECTIONS = 200;
  private static final int MOST_QUERIES_PER_SECOND = 2000;

  static void check(Values workload, List<Step> steps, EnvironmentPlan plan, Problems problems) {
    workload
        .get(ScenarioForm.IDLE_CLIENTS)
        .ifPresent(clients -> {
          var rules = new IdleClientRules(workload, clients, plan, problems);
          rules.checkRate();
          if (plan.offers(Capability.MANAGED_SETTINGS)) {
            rules.checkServer();
            plan.route().proxies().stream()
                .findFirst()
                .ifPresent(proxy ->
                    proxy
                        .imported()
                        .ifPresentOrElse(
                            rules::checkImported, () -> rules.checkProxy(proxy.options())));
          }
          if (plan.route() instanceof ClientRoute.Proxied) {
            steps.forEach(rules::checkLinks);
          }
        });
  }

  private void checkRate() {
    Duration least = Duration.ofSeconds(clients).dividedBy(MOST_QUERIES_PER_SECOND);
    if (workload.get(ScenarioForm.IDLE_INTERVAL, ScenarioForm.USUAL_IDLE_INTERVAL).compareTo(least)
        < 0) {
      refuse(
          "would send more than " + MOST_QUERIES_PER_SECOND + " queries per second",
          "set `idle-interval` to at least "
              + Math.ceilDiv(clients, MOST_QUERIES_PER_SECOND)
              + "s");
    }
  }

  private void checkServer() {
    Optional<PoolerPlan> pooler = plan.pooler();
    String limit = plan.parameters().getOrDefault("max_connections", "" + USUAL_MAX_CONNECTIONS);
    if (pooler
        .filter(each -> each.mode() == PoolerPlan.Mode.SESSION && each.size() <= clients)
        .isPresent()) {
      refuse("exceed the size of a pool in session mode", "use `pooler: { mode: transaction }`");
    } else if (pooler.isEmpty()
        && limit.matches("\\d{1,9}")
        && Integer.parseInt(limit) < clients + LEAST_RESERVE) {
      refuse(
          "are too many for the server's max_connections",
          "set `postgresql: { parameters: { max_connections: %d } }` or `pooler: on` in the environment"
              .formatted(clients + RESERVE));
    }
  }

  private void checkImported(ImportedProxy proxy) {
    if (StoredInput.contains(workload.position())) {
      return;
    }
    proxy.model().unsimulated().stream()
        .filter(
            each -> each.directive().equals("maxconn") && each.effect() == ProxyModel.Effect.WRITES)
        .mapToInt(ProxyModel.Unsimulated::sessions)
        .filter(limit -> limit < clients + LEAST_RESERVE)
        .min()
        .ifPresent(limit ->
            refuse(
                "exceed `maxconn " + limit + "` in the proxy's file",
                "raise it to " + (clients + RESERVE)));
  }

  private void checkProxy(ProxyOptions options) {
    int needed = clients + RESERVE;
    if (Math.min(options.maximumConnections(), options.serverConnections())
        < clients + LEAST_RESERVE) {
      refuse(
          "exceed the proxy's connection limits",
          "set `proxy: { maximum-connections: %d, server-connections: %d }` in the environment"
              .formatted(Math.max(needed, options.maximumConnections()), needed));
    } else if (options.connectionsPerClient().filter(limit -> limit < clients).isPresent()) {
      refuse(
          "share one address, and exceed `connections-per-client`", "raise or remove that limit");
    }
  }

  private void checkLinks(Step step) {
    List<Target> ends =
        Targets.of(step.action()).stream()
            .flatMap(target -> Targets.flat(target).stream())
            .toList();
    boolean namesProxy =
        ends.contains(new Target.ByRole(Target.RoleWord.PROXY))
            || plan.proxyNames().stream()
                .anyMatch(proxy -> ends.contains(new Target.Named(proxy.value())));
    if (ends.contains(new Target.ByRole(Target.RoleWord.CLIENTS))
        || (namesProxy && ends.contains(new Target.ByRole(Target.RoleWord.EVERYTHING_ELSE)))) {
      problems.add(
          step.position(),
          "idle clients bypass the link between `clients` and the proxy",
          "remove `idle-clients`, or use the links between the proxy and the nodes");
    }
  }

  private void refuse(String problem, String hint) {
    problems.add(
        workload.positionOf(ScenarioForm.IDLE_CLIENTS), clients + " idle clients " + problem, hint);
  }
}
