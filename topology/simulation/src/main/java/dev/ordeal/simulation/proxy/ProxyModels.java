package dev.ordeal.simulation.proxy;

import dev.ordeal.environment.configuration.ImportedProxy;
import dev.ordeal.environment.configuration.ProxyModel;
import dev.ordeal.environment.configuration.ProxyModel.Check;
import dev.ordeal.environment.configuration.ProxyModel.Listener;
import dev.ordeal.environment.configuration.ProxyModel.Request;
import dev.ordeal.environment.configuration.ProxyModel.Server;
import dev.ordeal.environment.configuration.ProxyModel.Timing;
import dev.ordeal.environment.plan.ProxyPlan;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The model of a proxy: that of the user's file, or that of Ordeal's template. */
final class ProxyModels {
  private ProxyModels() {}

  static ProxyModel of(ProxyPlan plan, int nodes) {
    Check check = plan.check() == ProxyPlan.Check.TCP ? Check.SERVER_PORT : Check.AGENT;
    return plan.imported()
        .map(ImportedProxy::model)
        .orElseGet(() ->
            new ProxyModel(
                listener(
                    plan,
                    ProxyPlan.Balance.ROUND_ROBIN,
                    Request.FOR_PRIMARY,
                    servers(plan, nodes, check)),
                listener(
                    plan,
                    plan.balance(),
                    Request.FOR_REPLICAS.withLag(plan.maximumLagBytes()),
                    servers(plan, nodes, check)),
                List.of()));
  }

  private static Listener listener(
      ProxyPlan plan, ProxyPlan.Balance balance, Request request, List<Server> servers) {
    ProxyPlan.Connections connections = plan.connections();
    return new Listener(
        balance.word(),
        false,
        request,
        Optional.of(plan.checkLimit()),
        connections.connectTimeout(),
        connections.retries(),
        connections.redispatch(),
        connections.idleTimeout(),
        servers);
  }

  private static List<Server> servers(ProxyPlan plan, int nodes, Check check) {
    var timing =
        new Timing(
            plan.checkInterval(),
            Optional.of(plan.checkIntervalWhileChanging()),
            Optional.of(plan.checkIntervalWhileDown()),
            plan.fall(),
            plan.rise(),
            plan.shutdownSessions());
    return IntStream.range(0, nodes)
        .mapToObj(node -> new Server(node, check, false, false, timing))
        .toList();
  }
}
