package dev.ordeal.containers.configuration;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.configuration.ProxyModel.Request;
import dev.ordeal.environment.plan.ProxyPlan;
import java.time.Duration;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Translates the proxy settings by which an environment overrides a user's {@code haproxy.cfg} into
 * HAProxy's directives.
 */
final class OverridingDirectives {
  private final ProxyPlan proxy;
  private final Predicate<String> isSet;

  OverridingDirectives(ProxyPlan proxy, Set<String> keys) {
    this(proxy, keys::contains);
  }

  private OverridingDirectives(ProxyPlan proxy, Predicate<String> isSet) {
    this.proxy = proxy;
    this.isSet = isSet;
  }

  /** All times and limits, for sections that Ordeal adds. */
  static OverridingDirectives all(ProxyPlan proxy) {
    return new OverridingDirectives(proxy, key -> !key.equals("check"));
  }

  /** The options for each server line. */
  String ofServers() {
    return Stream.of(
            of("check", isHttp() ? "check port " + ServicePorts.REST : "check"),
            of("check-interval", "inter " + time(proxy.checkInterval())),
            of("interval-while-changing", "fastinter " + time(proxy.checkIntervalWhileChanging())),
            of("interval-while-down", "downinter " + time(proxy.checkIntervalWhileDown())),
            of("fall", "fall " + proxy.fall()),
            of("rise", "rise " + proxy.rise()),
            of("shutdown-sessions", "on-marked-down shutdown-sessions")
                .filter(_ -> proxy.shutdownSessions()))
        .flatMap(options -> options)
        .collect(Collectors.joining(" "));
  }

  Stream<String> ofFrontend() {
    return of("idle-timeout", "timeout client " + time(proxy.connections().idleTimeout()));
  }

  Stream<String> ofBackend() {
    ProxyPlan.Connections connections = proxy.connections();
    return Stream.of(
            of("check-timeout", "timeout check " + time(proxy.checkLimit())),
            of("connect-timeout", "timeout connect " + time(connections.connectTimeout())),
            of("idle-timeout", "timeout server " + time(connections.idleTimeout())),
            of("retries", "retries " + connections.retries()),
            of("redispatch", "option redispatch").filter(_ -> connections.redispatch()))
        .flatMap(lines -> lines);
  }

  Stream<String> ofWrites() {
    return check(Request.FOR_PRIMARY);
  }

  Stream<String> ofReads() {
    return Stream.concat(
        of("balance", "balance " + proxy.balance().word()),
        check(Request.FOR_REPLICAS.withLag(proxy.maximumLagBytes())));
  }

  private Stream<String> check(Request request) {
    return of("check", "option httpchk OPTIONS " + request.path()).filter(_ -> isHttp());
  }

  private boolean isHttp() {
    return proxy.check() == ProxyPlan.Check.HTTP;
  }

  private Stream<String> of(String key, String directive) {
    return isSet.test(key) ? Stream.of(directive) : Stream.empty();
  }

  private static String time(Duration time) {
    return time.toMillis() + "ms";
  }
}
