package dev.ordeal.engine;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.names.NodeName;
import java.util.List;
import java.util.stream.Stream;

/**
 * Adds the gateways of a Compose project's store to a network fault on that store, so that no
 * traffic can go around the fault.
 */
record StoreGateways(EnvironmentPlan plan) {
  /** {@code end}; if it has all members of the store, with the gateways of no other end. */
  List<String> addedTo(List<String> end, List<String> otherEnd) {
    if (!plan.store().members().stream().map(NodeName::value).allMatch(end::contains)
        || plan.store().members().isEmpty()) {
      return end;
    }
    Stream<String> gateways =
        plan.storeGateways().stream().map(NodeName::value).filter(each -> !otherEnd.contains(each));
    return Stream.concat(end.stream(), gateways).distinct().toList();
  }
}
