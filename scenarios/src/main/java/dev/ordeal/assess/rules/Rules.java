package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.promises.Capability;
import java.util.List;
import java.util.stream.Stream;

/** The catalogue of rules, which serves both the review and the runs. */
public final class Rules {
  private Rules() {}

  /** Every rule, in the order in which their advice is applied. */
  public static List<AdviceRule> all() {
    return Stream.concat(forAgents().stream(), ManifestRule.all().stream()).toList();
  }

  /** Those that concern a cluster. On Kubernetes, only CloudNativePG is not Patroni. */
  public static List<AdviceRule> of(Situation situation) {
    return areForManifest(situation) ? ManifestRule.all() : forAgents();
  }

  /** Whether the advice is for a manifest, in which Ordeal makes no change itself. */
  public static boolean areForManifest(Situation situation) {
    return situation.has(Capability.KUBERNETES) && !situation.isConfigurable();
  }

  /**
   * Each rule advises for the cluster as the earlier ones leave it, so the times come after all
   * that they depend on.
   */
  private static List<AdviceRule> forAgents() {
    return List.of(
        new MisspeltKey(),
        new MisplacedKey(),
        new ConflictingNodes(),
        new UnreachableNode(),
        new NoReplicationAccess(),
        new NoCandidate(),
        new DelayedCandidate(),
        new AsynchronousReplication(),
        new NonStrictReplication(),
        new LocalCommits(),
        new UnsafeDurability(),
        new NoSpareStandby(),
        new OneSynchronousStandby(),
        new LowLagLimit(),
        new HighLagLimit(),
        new LowSyncLagLimit(),
        new NoFailsafeMode(),
        new BlockedFailsafe(),
        new SingleStoreMember(),
        new NoRewind(),
        new RewindWithoutHints(),
        new ShortWalRetention(),
        new UnboundedSlots(),
        new SlotsWithoutDecoding(),
        new SingleProxy(),
        new PortChecks(),
        new WrongCheck(),
        new WrongPort(),
        new MissingServer(),
        new WrongReadCheck(),
        new IgnoredLagLimit(),
        new LowConnectionLimit(),
        new HighConnectionLimit(),
        new ShortSessionTimeout(),
        new SessionsLeftOpen(),
        new HastyHealthChecks(),
        new SlowHealthChecks(),
        new LongLease(),
        new LongLoopWait(),
        new AdjustedTimes(),
        new LongStartTimeout(),
        new LongStopTimeout(),
        new NoWatchdog(),
        new WatchdogMargin(),
        new WrongWatchdogDevice(),
        new UnwatchedDiskSpace());
  }
}
