package dev.ordeal.agent.consul;

import dev.ordeal.agent.consul.ConsulApi.Consistency;
import dev.ordeal.agent.consul.ConsulApi.Listing;
import dev.ordeal.agent.store.KeyValueStore.Watcher;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Watches the cluster's keys at one Consul agent with blocking queries. These return the new state,
 * so changes are found by comparing it with the previous one.
 */
final class ConsulWatch {
  /** Short, because a query that waits at a failed or deposed leader misses all changes. */
  private static final Duration WAIT = Duration.ofSeconds(2);

  private static final Duration ANSWER = Duration.ofSeconds(1);
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

  private final World world;
  private final ConsulApi agent;
  private final String prefix;
  private final Consistency consistency;
  private final Watcher watcher;
  private volatile boolean stopped;

  ConsulWatch(
      World world, ConsulApi agent, String prefix, Consistency consistency, Watcher watcher) {
    this.world = world;
    this.agent = agent;
    this.prefix = prefix;
    this.consistency = consistency;
    this.watcher = watcher;
  }

  /** Returns after {@link #stop}. */
  void run() {
    Optional<Listing> last = Optional.empty();
    boolean following = false;
    while (!stopped) {
      try {
        Listing next =
            following
                ? agent.listAfter(
                    prefix, consistency, last.orElseThrow().index(), WAIT, WAIT.plus(ANSWER))
                : agent.list(prefix, consistency, WAIT);
        // The index goes back if Consul is replaced, or if another server answers a stale read.
        Optional<Listing> before = last.filter(listing -> listing.index() <= next.index());
        if (!following || before.isEmpty()) {
          watcher.interrupted();
        }
        before.ifPresent(listing -> report(listing, next));
        last = Optional.of(next);
        following = true;
      } catch (ConsulFailure e) {
        // The HA cycle reports that Consul is unavailable.
        following = false;
        world.sleep(RETRY_INTERVAL);
      }
    }
  }

  private record Change(String key, long index) {}

  private void report(Listing before, Listing after) {
    List<Change> changes = new ArrayList<>();
    after
        .entries()
        .forEach((key, entry) -> {
          if (!entry.equals(before.entries().get(key))) {
            changes.add(new Change(key, entry.modifyIndex()));
          }
        });
    before.entries().keySet().stream()
        .filter(key -> !after.entries().containsKey(key))
        .forEach(key -> changes.add(new Change(key, after.index())));
    changes.sort(Comparator.comparingLong(Change::index).thenComparing(Change::key));
    changes.forEach(change -> watcher.changed(change.key(), change.index()));
  }

  void stop() {
    stopped = true;
  }
}
