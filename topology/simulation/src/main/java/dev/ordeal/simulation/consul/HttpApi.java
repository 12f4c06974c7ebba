package dev.ordeal.simulation.consul;

import dev.ordeal.agent.consul.ConsulApi;
import dev.ordeal.agent.consul.ConsulFailure;
import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The HTTP API of a node's client agent. A request that exceeds its time limit is not withdrawn.
 *
 * <p>Replaces the client library and its connection to the client agent, which never fails.
 *
 * @param behavior of the sessions that it creates
 * @param agentDelay the delay of the process before it sends a transaction, in nanoseconds
 */
record HttpApi(
    World world, ClientAgent agent, SessionSettings.Behavior behavior, LongSupplier agentDelay)
    implements ConsulApi {
  private static final int MOST_OPERATIONS = 64;
  private static final int TOO_LARGE = 413;
  private static final int SERVER_ERROR = 500;
  private static final int NOT_IMPLEMENTED = 501;

  @Override
  public String address() {
    return ConnectionSecurity.NONE.url("127.0.0.1:8500");
  }

  @Override
  public Listing list(String prefix, Consistency consistency, Duration limit) throws ConsulFailure {
    return listAfter(prefix, consistency, 0, Duration.ZERO, limit);
  }

  @Override
  public Listing listAfter(
      String prefix, Consistency consistency, long index, Duration wait, Duration limit)
      throws ConsulFailure {
    var query = new Request.Query(prefix, consistency, index, wait);
    return call(query, ConsulResponse.Listed.class, limit).listing();
  }

  @Override
  public Outcome transact(List<Operation> operations, Duration limit) throws ConsulFailure {
    if (operations.size() > MOST_OPERATIONS) {
      throw ConsulFailure.answered(
          TOO_LARGE,
          "Transaction contains too many operations (%s > %s)"
              .formatted(operations.size(), MOST_OPERATIONS));
    }
    Duration delay = Duration.ofNanos(agentDelay.getAsLong());
    world.sleep(delay);
    var request = new Request.Transact(List.copyOf(operations));
    return call(request, ConsulResponse.Transacted.class, limit.minus(delay)).outcome();
  }

  @Override
  public String createSession(SessionRequest request, Duration limit) throws ConsulFailure {
    if (!request.checks().isEmpty()) {
      throw notSimulated("health checks");
    }
    var session = new SessionSettings(request.timeToLive(), request.lockDelay(), behavior);
    return call(new Request.CreateSession(session), ConsulResponse.Created.class, limit).session();
  }

  @Override
  public boolean renewSession(String session, Duration limit) throws ConsulFailure {
    return call(new Request.Renew(session), ConsulResponse.Renewed.class, limit).exists();
  }

  @Override
  public void register(Service service, Duration limit) throws ConsulFailure {
    throw notSimulated("services");
  }

  /** No service is ever registered, and an unknown ID is no error. */
  @Override
  public void deregister(String serviceId, Duration limit) {}

  /** There is no connection to close. */
  @Override
  public void close() {}

  private static ConsulFailure notSimulated(String what) {
    return ConsulFailure.answered(NOT_IMPLEMENTED, what + " are not simulated");
  }

  private <T extends ConsulResponse> T call(Request request, Class<T> expected, Duration limit)
      throws ConsulFailure {
    Mailbox<ConsulResponse> responses = world.mailbox();
    agent.call(request, responses::put);
    ConsulResponse response =
        responses
            .take(limit.isNegative() ? Duration.ZERO : limit)
            .orElseThrow(() -> ConsulFailure.unanswered("no answer in time"));
    if (response instanceof ConsulResponse.Failed(String text)) {
      throw ConsulFailure.answered(SERVER_ERROR, text);
    }
    return expected.cast(response);
  }
}
