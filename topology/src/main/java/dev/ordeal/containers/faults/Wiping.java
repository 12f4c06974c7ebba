package dev.ordeal.containers.faults;

import dev.ordeal.containers.engine.ExecAnswer;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.AppliedFault;
import dev.ordeal.environment.FaultUnavailable;
import dev.ordeal.environment.InjectedFault;
import dev.ordeal.environment.fault.Wipe;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.time.Duration;

/** Kills a member and deletes its data. */
final class Wiping {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private Wiping() {}

  static AppliedFault apply(FaultContext context, Wipe fault) throws IOException, FaultUnavailable {
    context.requireOwnImages("wipe a member");
    NodeName member = fault.component().host();
    boolean isNode = context.plan().nodes().contains(member);
    MemberLifecycle life = MemberLifecycle.of(context, member);
    life.kill();
    if (isNode) {
      ExecAnswer deleted =
          context
              .links()
              .toxiproxy()
              .exec(
                  "root",
                  LIMIT,
                  "find",
                  context.volumeFolder().apply(member),
                  "-mindepth",
                  "1",
                  "-delete");
      if (!deleted.ok()) {
        life.start();
        throw new IOException(deleted.describe());
      }
    } else {
      life.container().markFresh();
    }
    return InjectedFault.lasting(
        context.world(),
        fault,
        "SIGKILL, then deletion",
        () ->
            InjectedFault.effectIf(
                life.container().status().equals("exited"),
                "the container has ended, and its data is gone"),
        () -> {
          if (!isNode) {
            context.repeatUntilDone(LIMIT, () -> readmit(context, life.container()));
          }
          return life.start() + " without data";
        });
  }

  /**
   * Without an answer from the others it starts as at first, as all of them do after a total loss.
   */
  private static void readmit(FaultContext context, MemberContainer member) throws IOException {
    member.write(
        "/var/lib/ordeal/joins",
        context.store().readmit(member.name(), Duration.ofSeconds(5)) ? "existing" : "new");
  }
}
