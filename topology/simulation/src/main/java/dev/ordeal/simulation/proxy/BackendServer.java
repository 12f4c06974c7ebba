package dev.ordeal.simulation.proxy;

import dev.ordeal.agent.rest.RestRequest;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.configuration.ProxyModel;
import dev.ordeal.environment.configuration.ProxyModel.Check;
import dev.ordeal.environment.configuration.ProxyModel.Timing;
import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.environment.running.Probes.ProxyLine;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.agent.RestCall;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.network.ConnectionAttempt;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * One {@code server} line of a proxy port, with its health state and its sessions. A server counts
 * as up from the start of the proxy until its first check fails (HAProxy's manual, "health-check").
 */
final class BackendServer {
  private static final int CLOSED_PORT = 1;

  private final SimulatedProxy proxy;
  private final String backend;
  private final NodeName node;
  private final ProxyModel.Listener listener;
  private final ProxyModel.Server server;
  private final Timing timing;
  private final Link checkLink;
  private final RestRequest checkRequest;
  private final RestRequest patientCheckRequest;
  private final Set<ProxySession> sessions = new LinkedHashSet<>();
  private boolean up;
  private int failed;
  private int passed;
  private long total;
  private int check;

  BackendServer(
      SimulatedProxy proxy,
      String backend,
      List<NodeName> nodes,
      ProxyModel.Listener listener,
      ProxyModel.Server server) {
    this.proxy = proxy;
    this.backend = backend;
    this.node = nodes.get(server.target());
    this.listener = listener;
    this.server = server;
    this.timing = server.timing();
    this.checkLink =
        new Link(
            proxy.name().value(),
            nodes.get(server.checked()).value(),
            switch (server.check()) {
              case AGENT, AGENT_PORT -> ServicePorts.REST;
              case MISDIRECTED -> CLOSED_PORT;
              case NONE, SERVER_PORT, FAILING -> port(server);
            });
    this.checkRequest = RestRequest.local("OPTIONS", listener.request().path(), Optional.empty());
    this.patientCheckRequest = checkRequest.patient(proxy.plan().agentWaitTime());
    this.up = !server.disabled();
    // The first failed check marks the server down.
    this.failed = timing.fall() - 1;
  }

  private static int port(ProxyModel.Server server) {
    return server.hasClosedPort() ? CLOSED_PORT : ServicePorts.POSTGRESQL;
  }

  NodeName node() {
    return node;
  }

  boolean isUp() {
    return up;
  }

  boolean isBackup() {
    return server.backup();
  }

  /** A copy of its sessions. */
  List<ProxySession> openSessions() {
    return List.copyOf(sessions);
  }

  int sessions() {
    return sessions.size();
  }

  /**
   * @param backupsServe whether no other server is up
   */
  ProxyLine line(boolean backupsServe) {
    return new ProxyLine(
        backend, node, up && (backupsServe || !isBackup()), sessions.size(), total);
  }

  void add(ProxySession session) {
    sessions.add(session);
    total++;
  }

  void remove(ProxySession session) {
    sessions.remove(session);
  }

  /** Runs a health check and schedules the next one after its result. */
  void check() {
    if (server.check() == Check.NONE || server.disabled()) {
      return;
    }
    int number = ++check;
    Attempt attempt = server.check() == Check.AGENT ? askAgent(number) : openConnection(number);
    Runnable fail =
        () -> {
          if (number == check) {
            attempt.giveUp().run();
            checked(number, false);
          }
        };
    Duration limit = listener.checkTimeout().orElse(timing.interval());
    proxy.after(limit.toNanos(), fail);
    // Even with a longer `timeout check`, the connection must open within one interval.
    Duration toConnect = Collections.min(List.of(listener.connectTimeout(), timing.interval()));
    if (proxy.plan().imported().isPresent() && listener.checkTimeout().isPresent()) {
      proxy.after(
          toConnect.toNanos(),
          () -> {
            if (!attempt.isConnected().getAsBoolean()) {
              fail.run();
            }
          });
    }
  }

  /** A check that is running. */
  private record Attempt(Runnable giveUp, BooleanSupplier isConnected) {}

  private Attempt askAgent(int number) {
    RestCall call =
        new RestCall(
            proxy.network(),
            proxy.process(),
            checkLink,
            up || !proxy.plan().letsAgentsWait() ? checkRequest : patientCheckRequest,
            answer -> checked(number, listener.request().passing().contains(answer.code())),
            () -> checked(number, false));
    return new Attempt(call::giveUp, call::isConnected);
  }

  private Attempt openConnection(int number) {
    ConnectionAttempt attempt =
        proxy
            .network()
            .connect(
                proxy.process(),
                checkLink,
                opened -> {
                  opened.closeByClient();
                  checked(number, server.check() != Check.FAILING);
                },
                () -> checked(number, false));
    return new Attempt(attempt::giveUp, () -> false);
  }

  private void checked(int number, boolean good) {
    if (number != check) {
      return;
    }
    check++;
    failed = good ? 0 : failed + 1;
    passed = good ? passed + 1 : 0;
    if (up && failed >= timing.fall()) {
      up = false;
      if (timing.shutdownSessions()) {
        openSessions().forEach(ProxySession::end);
      }
    } else if (!up && passed >= timing.rise()) {
      up = true;
    }
    proxy.after(untilNextCheck(proxy.plan()).toNanos(), this::check);
  }

  private Duration untilNextCheck(ProxyPlan plan) {
    if (!up && server.check() == Check.AGENT && plan.letsAgentsWait()) {
      return plan.pauseBetweenWaitingChecks();
    }
    if (up ? failed > 0 : passed > 0) {
      return timing.changing();
    }
    return up ? timing.interval() : timing.down();
  }

  /** Connects a session to the PostgreSQL port of the server. */
  ConnectionAttempt connect(java.util.function.Consumer<Connection> onOpen, Runnable onRefused) {
    Link link = new Link(proxy.name().value(), node.value(), port(server));
    return proxy.network().connect(proxy.process(), link, onOpen, onRefused);
  }
}
