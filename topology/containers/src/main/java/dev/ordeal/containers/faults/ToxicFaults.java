package dev.ordeal.containers.faults;

import static dev.ordeal.environment.running.InjectedFault.effectIf;

import dev.ordeal.containers.links.Toxics;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.fault.Slice;
import dev.ordeal.environment.fault.Slow;
import dev.ordeal.environment.fault.Throttle;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.live.faults.SuperuserSession;
import dev.ordeal.promises.Capability;
import java.io.IOException;
import java.sql.Connection;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** The faults that add one of Toxiproxy's toxics to both directions of links. */
final class ToxicFaults {
  private static final Duration LOGIN_LIMIT = Duration.ofSeconds(2);
  private static final Duration QUERY_LIMIT = Duration.ofSeconds(5);

  private ToxicFaults() {}

  static AppliedFault slow(FaultContext context, Slow fault) throws IOException {
    Toxics.Kind latency =
        (list, name, direction) ->
            list.latency(name, direction, fault.latency().toMillis())
                .setJitter(fault.jitter().toMillis());
    return apply(context, fault, "toxic latency", latency, () -> check(context, fault));
  }

  static AppliedFault slice(FaultContext context, Slice fault) throws IOException {
    Toxics.Kind slicer =
        (list, name, direction) ->
            list.slicer(name, direction, fault.averageBytes(), fault.pause().toNanos() / 1000)
                .setSizeVariation(fault.averageBytes() / 2);
    return apply(context, fault, "toxic slicer", slicer, () -> check(context, fault));
  }

  static AppliedFault throttle(FaultContext context, Throttle fault)
      throws IOException, FaultUnavailable {
    if (fault.bytesPerSecond() < Throttle.LEAST) {
      throw new FaultUnavailable(
          "cannot throttle below 1 kB/s, Toxiproxy's lowest rate; use a higher rate");
    }
    long rate = fault.bytesPerSecond() / Throttle.LEAST;
    Toxics.Kind bandwidth = (list, name, direction) -> list.bandwidth(name, direction, rate);
    // A TLS handshake takes several seconds at the lowest rates, so the first check logs in before.
    Queue<Connection> sessions = new ConcurrentLinkedQueue<>();
    linkToServer(fault)
        .filter(_ -> context.plan().security().tls().isPresent())
        .flatMap(link -> SuperuserSession.open(context, link, LOGIN_LIMIT))
        .ifPresent(sessions::add);
    try {
      return apply(
          context,
          fault,
          "toxic bandwidth",
          bandwidth,
          () -> check(context, fault, Optional.ofNullable(sessions.poll())));
    } catch (IOException | RuntimeException e) {
      sessions.forEach(SuperuserSession::abandon);
      throw e;
    }
  }

  /** The effect is confirmed by {@code check} on one link, and by Toxiproxy's list on all. */
  private static AppliedFault apply(
      FaultContext context,
      Fault.OnLinks fault,
      String means,
      Toxics.Kind kind,
      InjectedFault.Check check)
      throws IOException {
    Toxics toxics = new Toxics(context.links(), context.uniqueName(fault.yamlName()));
    for (Link link : fault.links()) {
      toxics.addBoth(link, kind);
    }
    InjectedFault.Check confirmed =
        () -> {
          Optional<String> observed = check.run();
          return toxics.listed().flatMap(listed -> observed.map(effect -> effect + "; " + listed));
        };
    return InjectedFault.lasting(context.world(), fault, means, confirmed, toxics::remove);
  }

  /**
   * A request and its answer each take the latency, less the jitter at most. The closing of a
   * connection is not delayed.
   */
  private static Optional<String> check(FaultContext context, Slow fault) throws IOException {
    Duration minimum = fault.latency().minus(fault.jitter());
    int limit = (int) fault.latency().plus(fault.jitter()).multipliedBy(2).toMillis() + 2000;
    Link link = LinkCheck.best(context, fault.links());
    LinkCheck.Reply reply = LinkCheck.reply(context, link, limit);
    long millis = reply.nanos() / 1_000_000;
    if (!LinkCheck.answers(context, link)) {
      return effectIf(
          millis >= Math.max(1, minimum.toMillis()), "a request took " + millis + " ms on " + link);
    }
    return effectIf(
        !reply.pieces().isEmpty() && millis >= Math.max(1, minimum.multipliedBy(2).toMillis()),
        "an answer took " + millis + " ms on " + link);
  }

  private static Optional<String> check(FaultContext context, Slice fault) throws IOException {
    Link link = LinkCheck.best(context, fault.links());
    LinkCheck.Reply reply = LinkCheck.reply(context, link, 5000);
    if (!LinkCheck.answers(context, link)) {
      return Optional.of(unmeasurable(link));
    }
    int bytes = reply.pieces().stream().mapToInt(Integer::intValue).sum();
    if (bytes > 0 && bytes <= fault.averageBytes()) {
      return Optional.of("an answer on " + link + " is too short to be sliced");
    }
    return effectIf(
        reply.pieces().size() > 1,
        bytes + " bytes arrived in " + reply.pieces().size() + " pieces on " + link);
  }

  /**
   * Reads half a second's worth of data through a link to a server; other links carry too little to
   * measure.
   */
  private static Optional<String> check(
      FaultContext context, Throttle fault, Optional<Connection> session) throws IOException {
    Optional<Link> server = linkToServer(fault);
    if (server.isEmpty()) {
      return answered(context, LinkCheck.best(context, fault.links()));
    }
    long bytes = Math.min(fault.bytesPerSecond() / 2, 2_000_000);
    Link link = server.get();
    long begin = System.nanoTime();
    try {
      String sql = "select repeat('x', " + bytes + ")";
      if (session.isPresent()) {
        SuperuserSession.finish(session.get(), sql, QUERY_LIMIT);
      } else {
        SuperuserSession.query(context, link, sql, QUERY_LIMIT);
      }
    } catch (IOException e) {
      if (link.port() == ServicePorts.POSTGRESQL || context.plan().offers(Capability.FULL_ACCESS)) {
        throw e;
      }
      return answered(context, link);
    }
    double seconds = (System.nanoTime() - begin) / 1e9;
    return effectIf(
        bytes / seconds <= fault.bytesPerSecond(),
        "%d bytes took %.2f s on %s".formatted(bytes, seconds, link));
  }

  /** A pooler may not admit the superuser, so a link to a server itself is preferred. */
  private static Optional<Link> linkToServer(Throttle fault) {
    return fault.links().stream()
        .filter(link -> ServicePorts.carriesSql(link.port()))
        .min(Comparator.comparing(link -> link.port() != ServicePorts.POSTGRESQL));
  }

  private static Optional<String> answered(FaultContext context, Link link) throws IOException {
    LinkCheck.Reply reply = LinkCheck.reply(context, link, 5000);
    if (!LinkCheck.answers(context, link)) {
      return Optional.of(unmeasurable(link));
    }
    return effectIf(
        !reply.pieces().isEmpty(),
        "a response arrived on " + link + ", but was too small to measure the rate");
  }

  private static String unmeasurable(Link link) {
    return link + " is open, but the member answers only its peers, so nothing was measured";
  }
}
