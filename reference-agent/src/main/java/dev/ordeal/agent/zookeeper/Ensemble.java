package dev.ordeal.agent.zookeeper;

import dev.ordeal.agent.store.KeyValueStore;
import dev.ordeal.agent.store.MemberFailure;
import dev.ordeal.agent.store.MemberRequests;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** The links to all configured members. */
final class Ensemble {
  static final String NAME = "ZooKeeper";
  private static final String HINT = "check zookeeper.hosts";
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(25);

  private final World world;
  private final TaskGroup tasks;
  private final ClusterNodes cluster;
  private final List<MemberLink> links;
  private final MemberRequests<MemberLink> requests;

  Ensemble(
      World world, List<? extends ZooKeeperApi> members, TaskGroup tasks, ClusterNodes cluster) {
    this.world = world;
    this.tasks = tasks;
    this.cluster = cluster;
    this.links = members.stream().map(each -> new MemberLink(world, each, cluster)).toList();
    this.requests = new MemberRequests<>(world, NAME, HINT, links, tasks);
    links.forEach(link -> tasks.spawn("connection to " + link.member(), link::run));
  }

  /** For a request that changes nothing. */
  <T> T inParallel(String what, MemberLink.Request<T> request, Duration limit) {
    links.forEach(link -> link.allowForConnecting(limit));
    return requests.inParallel(what, (link, time) -> link.call(request, time), limit);
  }

  <T> T inTurn(String what, MemberLink.Request<T> request, Duration limit) {
    return requests.inTurn(what, (link, time) -> link.call(request, time), limit);
  }

  /**
   * Waits for the first member through which a majority commits a transaction.
   *
   * @throws MemberFailure the last failure, at the deadline or when most members have refused
   */
  ZooKeeperApi fastest(Deadline end) throws MemberFailure {
    Mailbox<Probe> probes = world.mailbox();
    Set<ZooKeeperApi> refusing = new HashSet<>();
    MemberFailure last = Deadline.missed();
    try (var _ = race(Optional.empty(), end, probes::put)) {
      while (2 * refusing.size() <= links.size()) {
        Optional<Probe> probe = probes.take(end.at().since(world.monotonic()));
        if (probe.isEmpty()) {
          break;
        }
        if (probe.get().failure().isEmpty()) {
          return probe.get().member();
        }
        if (probe.get().failure().get().kind() == MemberFailure.Kind.REFUSED) {
          refusing.add(probe.get().member());
        }
        if (!refusing.contains(probe.get().member()) || 2 * refusing.size() > links.size()) {
          last = probe.get().failure().get();
        }
      }
    }
    throw last;
  }

  /** One attempt to commit a transaction through a member. */
  record Probe(ZooKeeperApi member, Optional<MemberFailure> failure) {}

  /** Probes of several members at once; closing it stops their repetition. */
  interface Race extends AutoCloseable {
    @Override
    void close();
  }

  /** Probes each member until it has succeeded, and reports every attempt. Does not wait. */
  Race race(Optional<ZooKeeperApi> except, Deadline end, Consumer<Probe> results) {
    var over = new AtomicBoolean();
    for (MemberLink link : links) {
      if (!except.equals(Optional.of(link.member()))) {
        tasks.spawn("probe " + link.member(), () -> probe(link, over, end, results));
      }
    }
    return () -> over.set(true);
  }

  private void probe(MemberLink link, AtomicBoolean over, Deadline end, Consumer<Probe> results) {
    while (!over.get() && !end.hasPassed()) {
      try {
        results.accept(
            link.call(
                (connection, until) -> {
                  cluster.confirm(connection, until);
                  return new Probe(link.member(), Optional.empty());
                },
                end.left()));
        return;
      } catch (MemberFailure e) {
        results.accept(new Probe(link.member(), Optional.of(e)));
        world.sleep(RETRY_INTERVAL);
      }
    }
  }

  void watch(KeyValueStore.Watcher watcher) {
    links.forEach(link -> link.watch(watcher));
  }

  void close() {
    links.forEach(MemberLink::close);
  }
}
