package dev.ordeal.containers.faults;

import static dev.ordeal.environment.running.InjectedFault.effectIf;

import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.Component;
import dev.ordeal.environment.fault.SlowDisk;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.live.LiveStores;
import dev.ordeal.live.store.LiveStore;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Delays each fsync by the time in a control file: on nodes by a preloaded library; on store
 * members, which such a library may not reach (Go programs), by running them under fsync-gate.
 */
final class DiskSlowing {
  private static final String NODE_CONTROL = "/run/ordeal/fsync-delay-ms";
  private static final String STORE_CONTROL = "/var/lib/ordeal/fsync-delay-ms";
  private static final Duration LIMIT = Duration.ofSeconds(20);

  /**
   * Times one synced write through the library that the server has loaded too. It is ended after a
   * second, since the disk may be meant to hang.
   */
  private static final String CHECK =
      """
      set -e
      grep -q libslowfsync "/proc/$(server-pid)/maps"
      before=$(date +%s%N)
      LD_PRELOAD=/usr/lib/ordeal/libslowfsync.so \
        timeout 1 dd if=/dev/zero of=/run/ordeal/probe bs=512 count=1 conv=fsync status=none || [ $? = 124 ]
      after=$(date +%s%N)
      rm -f /run/ordeal/probe
      echo $(( (after - before) / 1000000 ))
      """;

  private DiskSlowing() {}

  static AppliedFault apply(FaultContext context, SlowDisk fault)
      throws IOException, FaultUnavailable {
    NodeName host = fault.component().host();
    MemberContainer member = context.machine(host);
    long millis = fault.fsync().toMillis();
    FaultControlFile control;
    InjectedFault.Check check;
    switch (fault.component()) {
      case Component.Node _ -> {
        control = new FaultControlFile(member, NODE_CONTROL);
        check = () -> check(new NodeProcesses(member), millis);
      }
      case Component.StoreMember _ -> {
        LiveStore store = LiveStores.of(context.plan().store().kind());
        if (!member.exec(store.user(), LIMIT, "test", "-e", STORE_CONTROL + ".ready").ok()) {
          throw new FaultUnavailable(
              host
                  + " runs without fsync-gate, so its disk cannot be slowed; use Ordeal's image,"
                  + " and see the container's log for the reason");
        }

        control = new FaultControlFile(member, store.user(), STORE_CONTROL);
        check = new SlowFsyncs(() -> context.store().fsyncs(host), millis);
      }
      default -> throw new FaultUnavailable(fault.component() + " has no disk that can be slowed");
    }
    control.write(Long.toString(millis));
    return InjectedFault.lasting(
        context.world(),
        fault,
        "slowed fsync",
        check,
        () -> control.reset("0", "fsync is no longer slowed"));
  }

  private static Optional<String> check(NodeProcesses processes, long minimum) {
    String answer = processes.run("bash", "-c", CHECK).output().strip();
    return effectIf(
        !answer.isEmpty() && Long.parseLong(answer) >= Math.min(minimum, 1000),
        "a synced write took " + (minimum < 1000 ? "" : "at least ") + answer + " ms");
  }
}
