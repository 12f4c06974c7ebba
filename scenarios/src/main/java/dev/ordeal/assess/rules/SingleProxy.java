package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.promises.Capability;
import java.util.Optional;

/** Clients have no other way to the nodes than the one proxy. */
final class SingleProxy implements AdviceRule {
  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    return RuleResult.of(
            new Advice(
                "all clients enter at one proxy",
                "Run a second proxy, and give clients both hosts or a virtual address.",
                "One more server to operate.",
                Setting.topology("proxy.count", 2)))
        .predicting(Harm.NO_WRITES, StandardFailure.PROXY_LOSS)
        .predictingOnlyIf(situation.facts().proxies().equals(Optional.of(1)))
        .when(situation.has(Capability.PROXY) && situation.plan().writeLinks().size() == 1);
  }

  @Override
  public String source() {
    return Sources.SEVERAL_HOSTS;
  }
}
