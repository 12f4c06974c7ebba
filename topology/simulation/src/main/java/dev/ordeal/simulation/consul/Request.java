package dev.ordeal.simulation.consul;

import dev.ordeal.agent.consul.ConsulApi.Consistency;
import dev.ordeal.agent.consul.ConsulApi.Operation;
import java.time.Duration;
import java.util.List;

/** A remote procedure call to a simulated Consul server. */
sealed interface Request {
  /**
   * Reads the keys below a prefix.
   *
   * @param index 0, or the index that the listing must exceed to end the wait
   */
  record Query(String prefix, Consistency consistency, long index, Duration longestWait)
      implements Request {}

  record Transact(List<Operation> operations) implements Request {
    boolean onlyChecks() {
      return operations.stream()
          .allMatch(each ->
              each instanceof Operation.CheckIndex
                  || each instanceof Operation.CheckNotExists
                  || each instanceof Operation.CheckSession);
    }
  }

  record CreateSession(SessionSettings session) implements Request {}

  record Renew(String session) implements Request {}

  /** Whether Consul takes it for a read, which it may repeat after a lost connection. */
  default boolean isRead() {
    return switch (this) {
      case Query _, Renew _ -> true;
      case Transact transaction -> transaction.onlyChecks();
      case CreateSession _ -> false;
    };
  }
}
