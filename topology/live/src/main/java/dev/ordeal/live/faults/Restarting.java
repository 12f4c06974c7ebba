package dev.ordeal.live.faults;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.fault.Restart;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.world.DurationText;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Stops a component cleanly, and starts it later by a separate task. */
public final class Restarting {
  private Restarting() {}

  public static AppliedFault apply(FaultTargets context, Restart fault)
      throws IOException, FaultUnavailable {
    if (fault.component() instanceof Component.Server) {
      throw new FaultUnavailable(
          "`restart` cannot target a server: its agent decides when it starts; use"
              + " `restart-server`");
    }
    AppliedFault stopped = Stopping.apply(context, fault);
    Optional<String> seen = stopped.observeEffect(Duration.ofSeconds(1));
    context
        .world()
        .group("restart of " + fault.component())
        .spawn(
            "start",
            () -> {
              context.world().sleep(fault.down());
              stopped.heal();
            });
    return new InjectedFault(
        context.world(),
        fault,
        stopped.means() + ", a start after " + DurationText.of(fault.down()),
        () -> seen,
        stopped::heal,
        stopped::inForce);
  }
}
