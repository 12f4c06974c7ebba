package dev.ordeal.simulation.consul;

import dev.ordeal.agent.consul.ConsulApi.Consistency;
import dev.ordeal.agent.consul.ConsulApi.Listing;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Serves the blocking queries, Consul's way to watch keys, at one simulated server. A blocking
 * query answers with the state, so all changes between two queries appear as one. It stays at the
 * server that accepted it, even if that leads no more.
 */
final class BlockingQueries {
  private final ConsulServer server;
  private final RandomGenerator random;
  private final List<Blocked> blocked = new ArrayList<>();

  /**
   * @param end the instant at which it is answered in any case
   */
  private record Blocked(Request.Query query, long end, Consumer<ConsulResponse> answer) {}

  BlockingQueries(ConsulServer server, RandomGenerator random) {
    this.server = server;
    this.random = random;
  }

  void serve(Request.Query query, Consumer<ConsulResponse> answer) {
    long wait = query.longestWait().toNanos();
    run(new Blocked(query, server.now() + wait + RpcHold.jitter(wait, random), answer));
  }

  private void run(Blocked call) {
    if (call.query().consistency() == Consistency.CONSISTENT) {
      server.whenConfirmed(() -> evaluate(call), call.answer());
    } else {
      evaluate(call);
    }
  }

  private void evaluate(Blocked call) {
    Listing listing = server.state().list(call.query().prefix());
    if (listing.index() > call.query().index() || server.now() >= call.end()) {
      call.answer().accept(new ConsulResponse.Listed(listing));
      return;
    }
    blocked.add(call);
    server.after(
        call.end() - server.now(),
        () -> {
          if (blocked.remove(call)) {
            evaluate(call);
          }
        });
  }

  /** Runs the queries again that wait for one of these keys. */
  void changed(List<String> keys) {
    List<Blocked> woken = new ArrayList<>();
    blocked.removeIf(call ->
        keys.stream().anyMatch(key -> key.startsWith(call.query().prefix())) && woken.add(call));
    woken.forEach(this::run);
  }
}
