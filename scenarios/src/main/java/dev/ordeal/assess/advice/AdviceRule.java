package dev.ordeal.assess.advice;

import java.util.List;
import java.util.Locale;

/**
 * A rule by which {@code assess} recognizes one known weakness of a cluster and recommends a
 * change. Its name in results is that of its class.
 */
public interface AdviceRule {
  static List<AdviceRule> all() {
    return List.of(
        new AsynchronousReplication(),
        new LocalCommits(),
        new PortChecks(),
        new LowConnectionLimit(),
        new NoFailsafeMode(),
        new SingleStoreMember(),
        new SingleProxy(),
        new NoSpareStandby(),
        new NoRewind(),
        new SessionsLeftOpen(),
        new OneSynchronousStandby(),
        new SlowHealthChecks(),
        new LongLoopWait(),
        new LongLease(),
        new NoWatchdog(),
        new UnwatchedDiskSpace());
  }

  /** Whether the cluster has this weakness, and it can cause the finding. */
  boolean explains(Finding finding, Situation situation);

  Advice advice(Situation situation);

  /** {@code no-failsafe-mode} */
  default String name() {
    return getClass().getSimpleName().replaceAll("(?<=.)(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
  }
}
