package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.AdviceRule;
import java.util.List;

/** The catalogue of rules, which serves both the review and the runs. */
public final class Rules {
  private Rules() {}

  /**
   * In the order in which their advice is applied. Each rule advises for the cluster as the earlier
   * ones leave it, so the times come after all that they depend on.
   */
  public static List<AdviceRule> all() {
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
