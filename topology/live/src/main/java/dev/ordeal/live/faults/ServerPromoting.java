package dev.ordeal.live.faults;

import dev.ordeal.environment.fault.PromoteServer;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.names.Role;
import dev.ordeal.world.Moment;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Promotes a server by {@code pg_promote()}, without its agent. */
public final class ServerPromoting {
  private static final Duration PROMOTION_LIMIT = Duration.ofSeconds(2);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

  private ServerPromoting() {}

  public static AppliedFault apply(FaultTargets context, PromoteServer fault) throws IOException {
    // Does not wait: an agent that demotes the server soon would end the waiting session.
    SuperuserSession.query(context, fault.node(), "select pg_promote(false)");
    // Remembered, because the agent may have demoted the server before the check.
    boolean promoted = leavesRecovery(context, fault);
    return InjectedFault.momentary(
        context.world(),
        fault,
        "pg_promote()",
        () ->
            promoted || isPrimary(context, fault)
                ? Optional.of(fault.node() + " left recovery")
                : Optional.empty(),
        "for the agents to repair");
  }

  private static boolean leavesRecovery(FaultTargets context, PromoteServer fault) {
    Moment end = context.world().monotonic().plus(PROMOTION_LIMIT);
    while (context.world().monotonic().isBefore(end)) {
      if (isPrimary(context, fault)) {
        return true;
      }
      context.world().sleep(POLL_INTERVAL);
    }
    return false;
  }

  private static boolean isPrimary(FaultTargets context, PromoteServer fault) {
    return context
        .probes()
        .server(fault.node(), Duration.ofMillis(500))
        .role()
        .filter(Role.PRIMARY::equals)
        .isPresent();
  }
}
