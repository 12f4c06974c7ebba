package dev.ordeal.simulation.mistakes;

import dev.ordeal.agent.consul.ConsulApi;
import dev.ordeal.agent.consul.ConsulFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Adds planted mistakes to an agent's requests. */
record MistakenConsul(ConsulApi original, Mistakes mistakes) implements ConsulApi {
  @Override
  public Listing list(String prefix, Consistency consistency, Duration limit) throws ConsulFailure {
    boolean stale = mistakes.include(PlantedBug.READS_FROM_ANY_CONSUL_SERVER);
    return original.list(prefix, stale ? Consistency.STALE : consistency, limit);
  }

  @Override
  public Outcome transact(List<Operation> operations, Duration limit) throws ConsulFailure {
    List<Operation> sent = new ArrayList<>(operations);
    if (mistakes.include(PlantedBug.EXPECTS_AN_EQUAL_VALUE_TO_ADVANCE_THE_INDEX)) {
      sent.removeIf(each ->
          each instanceof Operation.Delete(String key)
              && operations.stream()
                  .anyMatch(other -> other instanceof Operation.Put && other.key().equals(key)));
    }
    return original.transact(sent, limit);
  }

  @Override
  public String createSession(SessionRequest session, Duration limit) throws ConsulFailure {
    Duration ttl = session.timeToLive();
    boolean shorter = mistakes.include(PlantedBug.COUNTS_ON_FOUR_TIMES_THE_SESSION_TTL);
    return original.createSession(
        new SessionRequest(
            session.name(),
            shorter ? ttl.dividedBy(2) : ttl,
            session.lockDelay(),
            session.checks()),
        limit);
  }

  @Override
  public String address() {
    return original.address();
  }

  @Override
  public Listing listAfter(
      String prefix, Consistency consistency, long index, Duration wait, Duration limit)
      throws ConsulFailure {
    return original.listAfter(prefix, consistency, index, wait, limit);
  }

  @Override
  public boolean renewSession(String session, Duration limit) throws ConsulFailure {
    return original.renewSession(session, limit);
  }

  @Override
  public void register(Service service, Duration limit) throws ConsulFailure {
    original.register(service, limit);
  }

  @Override
  public void deregister(String serviceId, Duration limit) throws ConsulFailure {
    original.deregister(serviceId, limit);
  }

  @Override
  public void close() {
    original.close();
  }
}
