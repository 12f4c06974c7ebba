package dev.ordeal.simulation.mistakes;

import dev.ordeal.agent.store.KeyValueStore;
import dev.ordeal.agent.store.KeyValueStore.Condition;
import dev.ordeal.agent.store.KeyValueStore.Write;
import dev.ordeal.simulation.ports.InterceptedPort;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Leaves the key {@code sync} out of the conditions of a transaction that ends a ballot. */
final class UncomparedSync {
  private UncomparedSync() {}

  @SuppressWarnings("unchecked")
  static KeyValueStore in(KeyValueStore store) {
    return InterceptedPort.on(
        KeyValueStore.class,
        store,
        Map.of(
            "transact",
            (arguments, call) -> {
              List<Condition> when = (List<Condition>) arguments[1];
              if (when.stream().noneMatch(each -> each.key().equals("ballot"))) {
                return call.proceed();
              }
              return store.transact(
                  (String) arguments[0],
                  when.stream().filter(each -> !each.key().equals("sync")).toList(),
                  (List<Write>) arguments[2],
                  (Duration) arguments[3]);
            }));
  }
}
