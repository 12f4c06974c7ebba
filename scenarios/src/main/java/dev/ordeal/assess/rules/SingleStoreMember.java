package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.environment.configuration.PatroniFile;
import dev.ordeal.environment.configuration.PatroniStore;
import java.util.List;
import java.util.Optional;

/** No leader can be elected without a majority of the store, which two members lose with one. */
final class SingleStoreMember implements AdviceRule {
  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    String change =
        "Run three store members on separate machines, and let each node reach them all.";
    Optional<Integer> members = situation.facts().storeMembers();
    if (members.isEmpty()) {
      return situation.settings().nodes().stream()
          .flatMap(node -> node.patroni().flatMap(PatroniFile::store).stream())
          .filter(SingleStoreMember::hasOneAddress)
          .findFirst()
          .map(store ->
              RuleResult.of(
                      new Advice(
                          "`%s` names only one address".formatted(store.section()),
                          change + " If you have three already, add `--store-members 3`.",
                          "More servers to operate."))
                  .warning(
                      "If the store has no other member, its loss stops all failovers; if it has,"
                          + " an agent cannot start while that member is down",
                      "the files do not tell the size of the store"));
    }
    return RuleResult.of(
            new Advice(
                members.get() == 1
                    ? "the store has only one member"
                    : "a store of two members needs both",
                change,
                "More servers to operate.",
                Setting.topology("store.members", 3)))
        .predicting(Harm.NO_WRITES, StandardFailure.HOST_LOSS)
        .when(members.get() == 1 || members.get() == 2);
  }

  /** An agent or proxy on the node itself is meant to be the only address. */
  private static boolean hasOneAddress(PatroniStore store) {
    return store.kind().isPresent()
        && store.addressKey().filter(List.of("host", "hosts", "url")::contains).isPresent()
        && store.addresses().size() == 1
        && !UnreachableNode.LOOPBACK.test(
            store.addresses().getFirst().replaceFirst("^\\w+://", ""));
  }

  @Override
  public String source() {
    return Sources.STORE_SIZE;
  }
}
