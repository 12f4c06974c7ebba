package dev.ordeal.simulation.consul;

import dev.ordeal.agent.consul.ConsulApi;
import dev.ordeal.agent.consul.ConsulApi.Consistency;
import dev.ordeal.agent.consul.ConsulApi.Listing;
import dev.ordeal.environment.running.Probes.LeaderKey;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.simulation.raft.RaftInspection;
import dev.ordeal.world.Mailbox;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Inspects the simulated Consul servers. */
final class ConsulInspection extends RaftInspection<ConsulServer> {
  private static final long WATCH_RETRY_NANOS = 300_000_000;
  private static final Duration WAIT = Duration.ofSeconds(10);

  private final SimulatedConsul consul;

  ConsulInspection(SimulatedConsul consul, OsProcess judge) {
    super(consul, judge);
    this.consul = consul;
  }

  @Override
  protected void writeAt(ConsulServer server, String key, String value, Consumer<Boolean> answer) {
    server.handle(
        new Request.Transact(List.of(new ConsulApi.Operation.Put(SimulatedConsul.key(key), value))),
        response -> answer.accept(response instanceof ConsulResponse.Transacted));
  }

  @Override
  protected void readAt(ConsulServer server, String key, Consumer<Optional<Entry>> answer) {
    server.handle(
        new Request.Query(SimulatedConsul.key(key), Consistency.CONSISTENT, 0, Duration.ZERO),
        response ->
            answer.accept(
                response instanceof ConsulResponse.Listed(Listing listing)
                    ? Optional.of(new Entry(entryIn(listing).map(ConsulApi.Entry::value)))
                    : Optional.empty()));
  }

  private static Optional<ConsulApi.Entry> entryIn(Listing listing) {
    return Optional.ofNullable(listing.entries().get(""));
  }

  /** Asks every server for its own state, which holds only what is committed. */
  @Override
  public Mailbox<LeaderKey> watch(String key) {
    var watch = new KeyWatch(SimulatedConsul.key(key));
    for (NodeName member : consul.members()) {
      watch.follow(new ServerConnection(world, network, judge, linkTo(member)), 0);
    }
    return watch.changes;
  }

  /** Merges the answers of all servers by their index. */
  private final class KeyWatch {
    private final String key;
    private final Mailbox<LeaderKey> changes = world.mailbox();
    private Optional<Listing> reported = Optional.empty();

    KeyWatch(String key) {
      this.key = key;
    }

    /**
     * @param index that of the server's previous answer
     */
    void follow(ServerConnection server, long index) {
      server.call(
          new Request.Query(key, Consistency.STALE, index, WAIT),
          response -> {
            if (response instanceof ConsulResponse.Listed(Listing listing)) {
              boolean restored = listing.index() < index;
              if (restored || reported.filter(last -> last.index() >= listing.index()).isEmpty()) {
                report(listing);
              }
              follow(server, listing.index());
            } else {
              world.after(WATCH_RETRY_NANOS, () -> judge.handle(() -> follow(server, index)));
            }
          });
    }

    /** A key that another holder has under another session was free in between. */
    private void report(Listing listing) {
      Optional<Optional<ConsulApi.Entry>> before = reported.map(ConsulInspection::entryIn);
      Optional<ConsulApi.Entry> entry = entryIn(listing);
      reported = Optional.of(listing);
      if (before.equals(Optional.of(entry))) {
        return;
      }
      Optional<ConsulApi.Entry> former = before.flatMap(each -> each);
      if (former.isPresent()
          && entry.isPresent()
          && !former.get().value().equals(entry.get().value())
          && !former.get().session().equals(entry.get().session())) {
        changes.put(new LeaderKey(Optional.empty(), listing.index()));
      }
      changes.put(new LeaderKey(entry.map(held -> new NodeName(held.value())), listing.index()));
    }
  }
}
