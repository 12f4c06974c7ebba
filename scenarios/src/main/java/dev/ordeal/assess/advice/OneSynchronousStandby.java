package dev.ordeal.assess.advice;

import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.promises.Capability;
import java.util.ArrayList;
import java.util.List;

/**
 * Advises quorum commit if the loss of the synchronous standby stalls writes. Commits wait for one
 * named standby until its member key has expired.
 */
final class OneSynchronousStandby implements AdviceRule {
  @Override
  public boolean explains(Finding finding, Situation situation) {
    return situation.isConfigurable()
        && situation.has(Capability.SYNCHRONOUS_MODE)
        && !situation.has(Capability.QUORUM_MODE)
        && situation.hasSpareStandby()
        && finding.is(StandardFailure.REPLICA_LOSS, Harm.TOO_SLOW, Harm.AT_RISK);
  }

  @Override
  public Advice advice(Situation situation) {
    List<Setting> settings =
        new ArrayList<>(List.of(Setting.dynamic("synchronous_mode", "quorum")));
    if (situation.has(Capability.STRICT_MODE)) {
      settings.add(Setting.dynamic("synchronous_mode_strict", true));
    }
    return new Advice(
        "commits wait for one particular standby",
        "Set `synchronous_mode: quorum`.",
        "It needs Patroni 4. A failover needs the answers of more standbys."
            + (situation.subject().routesBySyncState()
                ? " Your ports that check `/sync` or `/async` lose their servers; change them to"
                    + " `/quorum` or `/replica`."
                : ""),
        settings);
  }
}
