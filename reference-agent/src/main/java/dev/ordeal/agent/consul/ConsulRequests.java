package dev.ordeal.agent.consul;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.store.MemberRequests;
import dev.ordeal.agent.store.MemberRequests.Request;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** {@link MemberRequests} for Consul agents, of which a node normally has one. */
final class ConsulRequests {
  /**
   * Attempts at a single Consul agent within a limit. It waits for a server that has gone silent,
   * but may forward a new request to another.
   */
  private static final int ATTEMPTS = 3;

  private final MemberRequests<ConsulApi> requests;
  private final String hint;

  ConsulRequests(World world, List<ConsulApi> agents, TaskGroup tasks) {
    List<ConsulApi> tried =
        agents.size() == 1 ? Collections.nCopies(ATTEMPTS, agents.getFirst()) : agents;
    this.hint =
        agents.stream()
            .map(ConsulApi::address)
            .collect(
                Collectors.joining(
                    " or ", "check that a Consul agent runs at ", " and reaches its leader"));
    this.requests = new MemberRequests<>(world, "Consul", hint, tried, tasks);
  }

  <T> T inTurn(String what, Request<ConsulApi, T> request, Duration within) {
    return withHint(() -> requests.inTurn(what, request, within));
  }

  <T> T inParallel(String what, Request<ConsulApi, T> request, Duration within) {
    return withHint(() -> requests.inParallel(what, request, within));
  }

  private <T> T withHint(Supplier<T> call) {
    try {
      return call.get();
    } catch (PortFailure.Unavailable e) {
      throw e.getMessage().endsWith(hint)
          ? e
          : new PortFailure.Unavailable(e.getMessage() + "; " + hint, e);
    }
  }
}
