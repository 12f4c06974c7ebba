package dev.ordeal.containers.links;

import com.github.dockerjava.api.exception.DockerException;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.Link;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * All links of an environment: one Toxiproxy proxy each, and the packet filter in front of them.
 */
public final class Links implements AutoCloseable {
  private static final Duration RESET_LIMIT = Duration.ofSeconds(30);
  private static final Duration RESTART_LIMIT = Duration.ofMinutes(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private final Addresses addresses;
  private final MemberContainer toxiproxy;
  private final Toxiproxy api;
  private final PacketFilter filter;
  private final MovedLinks moved;
  private final World world;
  private final RefusingLinks refusals = new RefusingLinks(this);
  private final Set<Toxics.Toxic> toxics = new LinkedHashSet<>();

  public Links(Addresses addresses, MemberContainer toxiproxy, World world) {
    this(addresses, toxiproxy, world, new Toxiproxy(addresses.toxiproxy(), world));
  }

  Links(Addresses addresses, MemberContainer toxiproxy, World world, Toxiproxy api) {
    this.addresses = addresses;
    this.toxiproxy = toxiproxy;
    this.world = world;
    this.api = api;
    this.filter = new PacketFilter(toxiproxy, addresses::listen);
    this.moved = new MovedLinks(filter, addresses);
  }

  public Toxiproxy api() {
    return api;
  }

  public PacketFilter filter() {
    return filter;
  }

  public MovedLinks moved() {
    return moved;
  }

  public RefusingLinks refusals() {
    return refusals;
  }

  /** Where {@code link} listens. */
  public Endpoint listen(Link link) {
    return addresses.listen(link);
  }

  /** The container that carries all links. */
  public MemberContainer toxiproxy() {
    return toxiproxy;
  }

  /** The name of the proxy behind {@code link}. */
  public String proxy(Link link) {
    return link.source() + "-" + link.destination() + "-" + link.port();
  }

  /**
   * Creates the proxies of all links; Toxiproxy must already answer.
   *
   * @param limit for each proxy
   */
  public void open(Duration limit) {
    try {
      for (Link link : addresses.links()) {
        open(link, limit);
      }
    } catch (IOException e) {
      throw new EnvironmentFailed(
          "could not create the links in Toxiproxy: " + e.getMessage() + "; see Toxiproxy's log",
          e);
    }
  }

  private void open(Link link, Duration limit) throws IOException {
    String listen = addresses.listen(link).toString();
    api.create(proxy(link), listen, addresses.upstream(link).toString(), limit);
  }

  /** Adds a toxic, which a restart of Toxiproxy restores until {@link #forget}. */
  synchronized void add(Toxics.Toxic toxic) throws IOException {
    toxic.addTo(this);
    toxics.add(toxic);
  }

  synchronized void forget(Collection<Toxics.Toxic> removed) {
    removed.forEach(toxics::remove);
  }

  /**
   * Closes every new connection to {@code members} at once, as when a process has died and its
   * machine has not. To be called before they are killed. Idempotent.
   */
  public void down(Collection<NodeName> members) {
    try {
      filter.refuse(upstreams(members));
      moved.forget(members);
    } catch (IOException e) {
      throw new EnvironmentFailed(
          "could not close the links to "
              + members
              + ": "
              + e.getMessage()
              + "; see Toxiproxy's log",
          e);
    }
  }

  /** Ends {@link #down}. To be called once their containers run. Idempotent. */
  public void up(Collection<NodeName> members) {
    try {
      filter.admit(upstreams(members));
    } catch (IOException e) {
      throw new EnvironmentFailed(
          "could not open the links to "
              + members
              + ": "
              + e.getMessage()
              + "; see Toxiproxy's log",
          e);
    }
  }

  private List<String> upstreams(Collection<NodeName> members) {
    return members.stream().flatMap(member -> addresses.upstreams(member).stream()).toList();
  }

  /** Restores the initial state: nothing dropped, no toxic, every proxy enabled. */
  public void reset() {
    try {
      filter.flush();
      refusals.clear();
      clearToxics();
      api.reset(RESET_LIMIT);
    } catch (IOException e) {
      throw new EnvironmentFailed(
          "could not reset the links: " + e.getMessage() + "; see Toxiproxy's log", e);
    }
  }

  private synchronized void clearToxics() {
    toxics.clear();
  }

  /**
   * Replaces Toxiproxy's process as a last resort, and restores all links with the faults in force.
   * Holds the monitors of all that changes proxies: what others change meanwhile would fail or be
   * lost.
   */
  synchronized void restart() throws IOException {
    synchronized (refusals) {
      restartLocked();
    }
  }

  private void restartLocked() throws IOException {
    replaceProcess();
    Moment deadline = world.monotonic().plus(RESTART_LIMIT);
    while (!api.answers(Duration.ofSeconds(1))) {
      if (world.monotonic().isAfter(deadline)) {
        throw new IOException("Toxiproxy does not answer after a restart");
      }
      world.sleep(POLL_INTERVAL);
    }
    for (Link link : addresses.links()) {
      open(link, RESET_LIMIT);
      refusals.restore(link);
      for (Toxics.Toxic toxic : toxics) {
        if (toxic.link().equals(link)) {
          toxic.addTo(this);
        }
      }
    }
  }

  /**
   * The container has to go on: the data of nodes that are down lives in memory only as long as it
   * runs, and so does the packet filter. So one that has ended is an error, and not started again.
   */
  private void replaceProcess() throws IOException {
    ExecAnswer answer;
    try {
      answer = toxiproxy.exec("root", RESTART_LIMIT, "restart-toxiproxy");
    } catch (DockerException | EnvironmentFailed e) {
      throw new IOException("Toxiproxy cannot be restarted: " + e.getMessage(), e);
    }
    if (!answer.ok()) {
      throw new IOException("Toxiproxy cannot be restarted: " + answer.describe());
    }
  }

  @Override
  public void close() {
    api.close();
    filter.close();
  }
}
