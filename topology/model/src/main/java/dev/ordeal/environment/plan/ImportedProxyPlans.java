package dev.ordeal.environment.plan;

import dev.ordeal.environment.configuration.ImportedProxy;
import dev.ordeal.environment.configuration.ProxyModel;
import dev.ordeal.environment.configuration.ProxyModel.Check;
import dev.ordeal.environment.configuration.ProxyModel.Listener;
import dev.ordeal.environment.configuration.ProxyModel.Request;
import dev.ordeal.environment.configuration.ProxyModel.Server;
import dev.ordeal.environment.configuration.ProxyModel.Timing;
import dev.ordeal.environment.configuration.ProxyModel.Unsimulated;
import dev.ordeal.environment.configuration.UnsimulatedDirectives;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Values;
import java.util.EnumSet;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Builds the {@link ProxyPlan} for a user's {@code haproxy.cfg}, and applies the keys that override
 * the file.
 */
final class ImportedProxyPlans {
  private final ProxyPlan given;
  private final SortedSet<String> keys;

  private ImportedProxyPlans(ProxyPlan given, SortedSet<String> keys) {
    this.given = given;
    this.keys = keys;
  }

  /** {@code base} with a proxy that runs {@code file}, if there is one. */
  static EnvironmentPlan importing(EnvironmentPlan base, Optional<ImportedProxy> file) {
    return file.map(imported ->
            base.withRoute(
                ClientRoute.through(
                    base.proxyNames().stream().map(name -> plan(name, imported)).toList())))
        .orElse(base);
  }

  /**
   * Applies the keys that an environment or scenario sets to the file of {@code base}.
   *
   * @param changed {@code base} with the values of these keys
   */
  static ProxyPlan overridden(ProxyPlan base, ProxyPlan changed, Values values) {
    if (base.imported().isEmpty()) {
      return changed;
    }
    ImportedProxy file = base.imported().get();
    SortedSet<String> keys = new TreeSet<>(file.overridden());
    values.mapping().entries().forEach(entry -> keys.add(entry.key().text()));
    ProxyModel model = new ImportedProxyPlans(changed, keys).model(file.model());
    return plan(changed.name(), new ImportedProxy(file.sha256(), model, keys, file.route()));
  }

  /** The values are those that HAProxy uses for the slowest servers for writes. */
  private static ProxyPlan plan(NodeName name, ImportedProxy file) {
    Listener writes = file.model().writes();
    Listener reads = file.model().reads();
    Timing timing = writes.slowest();
    boolean asksAgents =
        writes.servers().stream()
            .map(Server::check)
            .anyMatch(EnumSet.of(Check.AGENT, Check.FAILING, Check.MISDIRECTED)::contains);
    return new ProxyPlan(
        name,
        switch (reads.balance()) {
          case "leastconn" -> ProxyPlan.Balance.LEAST_CONNECTIONS;
          case "source" -> ProxyPlan.Balance.SOURCE;
          default -> ProxyPlan.Balance.ROUND_ROBIN;
        },
        asksAgents ? ProxyPlan.Check.HTTP : ProxyPlan.Check.TCP,
        timing.interval(),
        timing.fall(),
        timing.rise(),
        timing.shutdownSessions(),
        reads.request().lagBytes(),
        new ProxyPlan.CheckTimes(
            Optional.of(timing.changing()),
            Optional.of(timing.down()),
            Optional.of(writes.checkTimeout().orElse(timing.interval()))),
        new ProxyPlan.Connections(
            writes.connectTimeout(), writes.retries(), writes.redispatch(), writes.idleTimeout()),
        Optional.of(file),
        ProxyOptions.USUAL);
  }

  private <T> T pick(String key, T ofKey, T ofFile) {
    return keys.contains(key) ? ofKey : ofFile;
  }

  private ProxyModel model(ProxyModel file) {
    Listener writes = file.writes();
    Listener reads = file.reads();
    Request forReads = pick("check", Request.FOR_REPLICAS, reads.request());
    boolean setsLag = keys.contains("check") || keys.contains("maximum-lag");
    return new ProxyModel(
        listener(writes, writes.balance(), pick("check", Request.FOR_PRIMARY, writes.request())),
        listener(
            reads,
            pick("balance", given.balance().word(), reads.balance()),
            setsLag ? forReads.withLag(given.maximumLagBytes()) : forReads),
        file.unsimulated().stream().filter(this::remains).toList());
  }

  private boolean remains(Unsimulated each) {
    return !keys.contains(
        switch (each.directive()) {
          case UnsimulatedDirectives.CHECK, "track" -> "check";
          case UnsimulatedDirectives.BALANCE -> "balance";
          case UnsimulatedDirectives.REDISPATCH -> "redispatch";
          default -> "";
        });
  }

  private Listener listener(Listener file, String balance, Request request) {
    ProxyPlan.Connections connections = given.connections();
    return new Listener(
        balance,
        file.usesAllBackups(),
        request,
        pick("check-timeout", given.checkTimes().timeout(), file.checkTimeout()),
        pick("connect-timeout", connections.connectTimeout(), file.connectTimeout()),
        pick("retries", connections.retries(), file.retries()),
        pick("redispatch", connections.redispatch(), file.redispatch()),
        pick("idle-timeout", connections.idleTimeout(), file.idleTimeout()),
        file.servers().stream().map(this::server).toList());
  }

  private Server server(Server file) {
    Timing timing = file.timing();
    Check check = given.check() == ProxyPlan.Check.HTTP ? Check.AGENT : Check.SERVER_PORT;
    return new Server(
        file.node(),
        pick("check", check, file.check()),
        file.backup(),
        file.disabled(),
        new Timing(
            pick("check-interval", given.checkInterval(), timing.interval()),
            pick(
                "interval-while-changing",
                given.checkTimes().whileChanging(),
                timing.whileChanging()),
            pick("interval-while-down", given.checkTimes().whileDown(), timing.whileDown()),
            pick("fall", given.fall(), timing.fall()),
            pick("rise", given.rise(), timing.rise()),
            pick("shutdown-sessions", given.shutdownSessions(), timing.shutdownSessions())),
        file.miswiring());
  }
}
