package dev.ordeal.containers.faults;

import static dev.ordeal.environment.running.InjectedFault.effectIf;

import dev.ordeal.environment.fault.Skew;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.live.faults.SuperuserSession;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Skews a node's clock by libfaketime, which reads the offset from a control file at every call for
 * the wall clock.
 */
final class ClockSkewing {
  private static final String CONTROL = "/run/ordeal/faketime";

  private ClockSkewing() {}

  static AppliedFault apply(FaultContext context, Skew fault) throws IOException, FaultUnavailable {
    if (!context.plan().skewableClocks()) {
      throw new FaultUnavailable(
          "cannot skew a clock: the nodes were started without libfaketime; start the environment"
              + " from a plan with `withSkewableClocks()`");
    }
    var control = new FaultControlFile(context.machine(fault.node()), CONTROL);
    control.write(offset(fault.offset()));
    return InjectedFault.lasting(
        context.world(),
        fault,
        "libfaketime",
        () -> check(context, fault),
        () -> control.reset("+0", "the clock is correct again"));
  }

  /** The offset in the format of libfaketime: a sign and seconds. */
  static String offset(Duration offset) {
    return (offset.isNegative() ? "-" : "+")
        + "%d.%03d".formatted(offset.abs().toSeconds(), offset.abs().toMillisPart());
  }

  private static Optional<String> check(FaultContext context, Skew fault) throws IOException {
    Optional<String> seconds =
        SuperuserSession.query(
            context, fault.node(), "select extract(epoch from clock_timestamp())");
    double actual = Double.parseDouble(seconds.orElse("NaN")) - System.currentTimeMillis() / 1000.0;
    double expected = fault.offset().toMillis() / 1000.0;
    return effectIf(
        Math.abs(actual - expected) < Math.max(1, Math.abs(expected) / 10),
        "the server's clock is off by %.1f s".formatted(actual));
  }
}
