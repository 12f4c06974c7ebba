package dev.ordeal.containers.faults;

import dev.ordeal.containers.engine.ExecAnswer;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.containers.store.ContainerStore;
import dev.ordeal.environment.AppliedFault;
import dev.ordeal.environment.FaultUnavailable;
import dev.ordeal.environment.InjectedFault;
import dev.ordeal.environment.fault.SlowDisk;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.time.Duration;

/**
 * Slows fsync of a store member. A preloaded library does not reach a Go program, so its container
 * runs it behind a gate, which holds each such call back for the time in a control file.
 */
final class StoreDiskSlowing {
  private static final String CONTROL = "/var/lib/ordeal/fsync-delay-ms";

  private static final Duration LIMIT = Duration.ofSeconds(20);

  private StoreDiskSlowing() {}

  static AppliedFault apply(FaultContext context, SlowDisk fault, NodeName host)
      throws IOException, FaultUnavailable {
    MemberContainer member = context.container(host);
    ContainerStore store = ContainerStore.of(context.plan().store().kind());
    if (!member.exec(store.user(), LIMIT, "test", "-e", CONTROL + ".ready").ok()) {
      throw new FaultUnavailable(
          host
              + " runs without fsync-gate, so its disk cannot be slowed; use Ordeal's image,"
              + " and see the container's log for the reason");
    }
    long millis = fault.fsync().toMillis();
    String address = context.addresses().of(host);
    var check = new SlowFsyncs(() -> store.fsyncs(address, context.plan().security()), millis);
    control(member, store.user(), millis);
    return InjectedFault.lasting(
        context.world(),
        fault,
        "slowed fsync",
        check,
        () -> {
          if (!member.status().equals("running")) {
            member.write(CONTROL, "0\n");
            return "the member is down; fsync is not slowed after the next start";
          }
          control(member, store.user(), 0);
          return "fsync not slowed any more";
        });
  }

  /** Renames the file into place: the gate must never read half of it. */
  private static void control(MemberContainer member, String user, long millis) throws IOException {
    String script = "echo \"$2\" >\"$1.new\" && mv \"$1.new\" \"$1\"";
    ExecAnswer answer =
        member.exec(user, LIMIT, "bash", "-c", script, "control", CONTROL, Long.toString(millis));
    if (!answer.ok()) {
      throw new IOException(answer.words());
    }
  }
}
