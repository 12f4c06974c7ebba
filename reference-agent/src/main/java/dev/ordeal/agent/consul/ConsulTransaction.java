package dev.ordeal.agent.consul;

import dev.ordeal.agent.consul.ConsulApi.Failed;
import dev.ordeal.agent.consul.ConsulApi.Operation;
import dev.ordeal.agent.store.KeyValueStore.Condition;
import dev.ordeal.agent.store.KeyValueStore.Entry;
import dev.ordeal.agent.store.KeyValueStore.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Expresses a transaction in Consul's operations. Consul cannot compare values, so a value is
 * compared with an earlier read, and the transaction checks that the key has not changed since.
 * Pure.
 */
record ConsulTransaction(String prefix, List<Condition> when, List<Write> then) {

  /** The operations; empty if a key did not have the required value in {@code read}. */
  Optional<List<Operation>> operations(Map<String, Entry> read) {
    List<Operation> operations = new ArrayList<>();
    for (Condition condition : when) {
      Optional<Operation> check = check(condition, Optional.ofNullable(read.get(condition.key())));
      if (check.isEmpty()) {
        return Optional.empty();
      }
      operations.add(check.get());
    }
    for (Write write : then) {
      String key = prefix + write.key();
      // Also before a put: Consul skips a write that changes nothing, keeps the key's session, and
      // refuses to lock a key that another session has locked.
      operations.add(new Operation.Delete(key));
      if (write instanceof Write.Put put) {
        operations.add(
            put.lease().isNone()
                ? new Operation.Put(key, put.value())
                : new Operation.Lock(key, put.value(), put.lease().text()));
      }
    }
    return Optional.of(operations);
  }

  private Optional<Operation> check(Condition condition, Optional<Entry> read) {
    String key = prefix + condition.key();
    return switch (condition) {
      case Condition.Absent _ -> Optional.of(new Operation.CheckNotExists(key));
      case Condition.Unchanged(String _, long revision) ->
          Optional.of(
              revision == 0
                  ? new Operation.CheckNotExists(key)
                  : new Operation.CheckIndex(key, revision));
      case Condition.Under under ->
          Optional.of(new Operation.CheckSession(key, under.lease().text()));
      case Condition.Holds _ ->
          condition.holdsFor(read)
              ? read.map(entry -> new Operation.CheckIndex(key, entry.revision()))
              : Optional.empty();
    };
  }

  /** The conditions whose checks are among {@code errors}. */
  List<Condition> failedConditions(List<Failed> errors) {
    return errors.stream()
        .filter(error -> error.operation() < when.size() && ConsulErrors.isFailedCheck(error))
        .map(error -> when.get(error.operation()))
        .toList();
  }
}
