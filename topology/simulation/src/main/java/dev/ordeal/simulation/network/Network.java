package dev.ordeal.simulation.network;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.simulation.delays.Delay;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.world.SimulatedWorld;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * The simulated network. Messages keep their order within one direction of a connection; dropped
 * ones are retransmitted by TCP's rules; connection attempts have retries of their own.
 *
 * <p>Not simulated: segments and windows (a message arrives whole, and a full buffer never blocks a
 * sender), congestion, MTU, and Toxiproxy except for its latency: it accepts a connection to a port
 * without a listener, and then closes it.
 */
public final class Network {
  /** The host of the probes; faults do not affect its links. */
  public static final String JUDGE = "judge";

  private final SimulatedWorld world;
  private final Delay hop;
  private final Delay local;
  private final RandomGenerator random;
  private final Map<String, Host> hosts = new LinkedHashMap<>();
  private final Map<Link, LinkState> linkStates = new HashMap<>();
  private final List<Connection> established = new ArrayList<>();

  public Network(SimulatedWorld world, Delays delays) {
    this.world = world;
    this.hop = delays.hop();
    this.local = delays.local();
    this.random = world.random("network");
  }

  /** The machine of that name, created on first use. */
  public Host host(String name) {
    return hosts.computeIfAbsent(name, Host::new);
  }

  /** Connects; exactly one callback runs, unless {@link ConnectionAttempt#giveUp} is called. */
  public ConnectionAttempt connect(
      OsProcess client, Link link, Consumer<Connection> onOpen, Runnable onRefused) {
    ConnectionAttempt attempt =
        new ConnectionAttempt(
            this,
            linkState(link),
            client,
            connection -> {
              track(connection);
              onOpen.accept(connection);
            },
            onRefused);
    attempt.begin();
    return attempt;
  }

  private void track(Connection connection) {
    if (established.size() > 200) {
      established.removeIf(each -> !each.isOpenAtClient() && !each.isOpenAtServer());
    }
    established.add(connection);
  }

  /** The state of a link, created on first use. */
  public LinkState linkState(Link link) {
    return linkStates.computeIfAbsent(
        link,
        each ->
            new LinkState(
                each,
                host(each.destination()),
                each.source().equals(each.destination()) || each.source().equals(JUDGE)));
  }

  public void cut(Cut cut) {
    change(cut, 1);
    if (cut.manner() == Cut.Manner.REFUSAL) {
      reset(cut.flows().stream().map(Cut.Flow::link).toList());
    }
  }

  public void heal(Cut cut) {
    change(cut, -1);
  }

  private void change(Cut cut, int change) {
    for (Cut.Flow flow : cut.flows()) {
      LinkState linkState = linkState(flow.link());
      switch (cut.manner()) {
        case SILENCE -> linkState.drop(flow.requests(), flow.answers(), change);
        case STALL -> linkState.stall(flow.requests(), flow.answers(), change);
        case REFUSAL -> linkState.refuse(change);
      }
    }
  }

  /** Whether messages of a flow pass now. */
  public boolean carries(Cut.Flow flow) {
    LinkState linkState = linkState(flow.link());
    return !linkState.refuses()
        && !(flow.requests() && linkState.holds(true))
        && !(flow.answers() && linkState.holds(false));
  }

  /** Adds latency to links; a sign of -1 removes it again. */
  public void slow(List<Link> links, long latencyNanos, long jitterNanos, int sign) {
    links.forEach(link -> linkState(link).slow(latencyNanos, jitterNanos, sign));
  }

  /** Limits the bandwidth of links; zero removes the limit. */
  public void throttle(List<Link> links, long bytesPerSecond) {
    links.forEach(link -> linkState(link).throttle(bytesPerSecond));
    limitChanged(links);
  }

  private void limitChanged(List<Link> links) {
    for (Connection connection : established) {
      if (links.contains(connection.link())) {
        connection.limitChanged();
      }
    }
  }

  /** Splits data into slices with pauses; zero bytes end it. */
  public void slice(List<Link> links, long bytes, long pauseNanos) {
    links.forEach(link -> linkState(link).slice(bytes, pauseNanos));
    limitChanged(links);
  }

  /** Resets every connection over {@code links} and returns their number. */
  public int reset(List<Link> links) {
    int count = 0;
    for (Connection connection : List.copyOf(established)) {
      if (links.contains(connection.link())
          && (connection.isOpenAtClient() || connection.isOpenAtServer())) {
        connection.resetBothEnds();
        count++;
      }
    }
    return count;
  }

  /** Sends a message that is not retransmitted. */
  public void datagram(OsProcess from, OsProcess to, LinkState linkState, Runnable arrival) {
    if (from.isDead() || linkState.refuses() || linkState.holds(true) || !to.host().isOn()) {
      return;
    }
    after(
        latency(linkState),
        () -> {
          if (to.host().isOn()) {
            to.handle(arrival);
          }
        });
  }

  long now() {
    return world.nanos();
  }

  void after(long nanos, Runnable action) {
    world.after(nanos, action);
  }

  /** A random one-way latency. */
  long latency(LinkState linkState) {
    if (linkState.isLocal()) {
      return local.sample(random);
    }
    long nanos = hop.sample(random) + linkState.latencyNanos();
    if (linkState.jitterNanos() > 0) {
      nanos += (long) ((random.nextDouble() * 2 - 1) * linkState.jitterNanos());
    }
    return Math.max(0, nanos);
  }
}
