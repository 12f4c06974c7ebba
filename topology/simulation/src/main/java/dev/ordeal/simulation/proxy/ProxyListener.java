package dev.ordeal.simulation.proxy;

import dev.ordeal.environment.configuration.ProxyModel.Listener;
import dev.ordeal.environment.running.Probes.ProxyLine;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.network.Host;
import dev.ordeal.simulation.network.OsProcess;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A proxy port with its backend servers. */
final class ProxyListener implements Host.Listener {
  private final SimulatedProxy proxy;
  private final Listener settings;
  private final List<BackendServer> servers;
  private int nextServer;

  ProxyListener(SimulatedProxy proxy, Listener settings, List<BackendServer> servers) {
    this.proxy = proxy;
    this.settings = settings;
    this.servers = List.copyOf(servers);
  }

  List<BackendServer> servers() {
    return servers;
  }

  Listener settings() {
    return settings;
  }

  List<ProxyLine> lines() {
    boolean backupsServe = servers.stream().noneMatch(each -> each.isUp() && !each.isBackup());
    return ProxyLine.merged(servers.stream().map(server -> server.line(backupsServe)).toList());
  }

  /** Ends the sessions that have been idle for too long, now and whenever the next one may be. */
  void endIdleSessions() {
    long limit = settings.idleTimeout().toNanos();
    long untilNext = limit;
    for (BackendServer server : servers) {
      for (ProxySession session : server.openSessions()) {
        long left = limit - session.idleNanos();
        if (left <= 0) {
          session.end();
        } else {
          untilNext = Math.min(untilNext, left);
        }
      }
    }
    proxy.after(untilNext, this::endIdleSessions);
  }

  @Override
  public OsProcess process() {
    return proxy.process();
  }

  @Override
  public void accept(Connection connection) {
    connection.serveBy(new ProxySession(proxy, this, connection));
  }

  /**
   * Chooses the server for the next session; {@code excluded} only if no other server is up. Empty
   * if none is up.
   */
  Optional<BackendServer> choose(Optional<BackendServer> excluded) {
    List<BackendServer> up =
        usable().stream().filter(server -> !excluded.equals(Optional.of(server))).toList();
    if (up.isEmpty()) {
      return excluded.filter(BackendServer::isUp);
    }
    return switch (settings.balance()) {
      case "leastconn" -> up.stream().min(Comparator.comparingInt(BackendServer::sessions));
      case "source", "first" -> Optional.of(up.getFirst());
      default -> Optional.of(up.get(Math.floorMod(nextServer++, up.size())));
    };
  }

  /** The servers that are up; backup servers only if there is no other. */
  private List<BackendServer> usable() {
    List<BackendServer> up = servers.stream().filter(BackendServer::isUp).toList();
    List<BackendServer> active = up.stream().filter(server -> !server.isBackup()).toList();
    if (!active.isEmpty()) {
      return active;
    }
    return settings.usesAllBackups() ? up : up.stream().limit(1).toList();
  }
}
