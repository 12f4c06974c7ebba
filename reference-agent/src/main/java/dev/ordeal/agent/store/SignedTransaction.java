package dev.ordeal.agent.store;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.StoreCapability;
import dev.ordeal.agent.store.KeyValueStore.Condition;
import dev.ordeal.agent.store.KeyValueStore.Entry;
import dev.ordeal.agent.store.KeyValueStore.Outcome;
import dev.ordeal.agent.store.KeyValueStore.Write;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A transaction whose writes identify the sender. If it is repeated after a lost answer and finds
 * its own writes, it has succeeded.
 *
 * @param signature writes that are unique to this sender in combination
 * @param others further writes
 */
record SignedTransaction(
    String what, List<Condition> when, List<Write.Put> signature, List<Write> others) {

  /**
   * @param confirm has the last word, within the given time, if the writes were only found: they
   *     may be those of an earlier request
   */
  boolean commit(
      World world, KeyValueStore store, Duration limit, Predicate<RequestDeadline> confirm) {
    var deadline = new RequestDeadline(world, what, limit);
    List<Write> then = Stream.<Write>concat(signature.stream(), others.stream()).toList();
    Outcome outcome = store.transact(what, when, then, limit);
    if (outcome.succeeded() || !outcome.repeated()) {
      return outcome.succeeded();
    }
    List<Long> revisions = revisionsOfSignature(store.read(deadline.left()));
    if (revisions.size() < signature.size()) {
      return false;
    }
    // Keys can outlive each other, so all must be from one transaction.
    if (signature.size() > 1 && !store.capabilities().contains(StoreCapability.SHARED_REVISIONS)) {
      throw new PortFailure.Unavailable("could not " + what + ": the answer of the DCS was lost");
    }
    return revisions.stream().distinct().count() == 1 && confirm.test(deadline);
  }

  private List<Long> revisionsOfSignature(Map<String, Entry> entries) {
    return signature.stream()
        .flatMap(put ->
            Optional.ofNullable(entries.get(put.key()))
                .filter(
                    entry -> entry.value().equals(put.value()) && entry.lease().equals(put.lease()))
                .stream())
        .map(Entry::revision)
        .toList();
  }
}
