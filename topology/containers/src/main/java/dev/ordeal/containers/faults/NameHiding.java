package dev.ordeal.containers.faults;

import com.github.dockerjava.api.exception.DockerException;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.fault.CutDns;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.environment.running.NoFaultTarget;
import dev.ordeal.live.machine.ExecAnswer;
import java.io.IOException;
import java.time.Duration;

/**
 * Removes the other members from a node's hosts file, which the engine regenerates at a restart.
 */
final class NameHiding {
  private static final Duration LIMIT = Duration.ofSeconds(20);

  /** The engine's name server would answer with addresses that bypass the links. */
  private static final String HIDE =
      """
      sed -i 's/^hosts:.*/hosts: files/' /etc/nsswitch.conf
      cp /etc/hosts /etc/hosts.complete
      awk -v own="$0" '$2 == "localhost" || $2 == own' /etc/hosts.complete >/etc/hosts
      """;

  private NameHiding() {}

  static AppliedFault apply(FaultContext context, CutDns fault)
      throws IOException, FaultUnavailable {
    MemberContainer node = context.machine(fault.node());
    String peer = context.plan().store().members().getFirst().value();
    if (!node.status().equals("running") || isUnknown(node, peer)) {
      throw new NoFaultTarget(fault.node() + " is not running, or resolves no names already");
    }
    String startedAt = node.startedAt();
    run(node, HIDE);
    return new InjectedFault(
        context.world(),
        fault,
        "hosts file",
        () -> InjectedFault.effectIf(isUnknown(node, peer), "the lookup of " + peer + " failed"),
        () -> {
          context.repeatUntilDone(
              LIMIT,
              () -> {
                if (!node.status().equals("exited")) {
                  run(node, "cat /etc/hosts.complete >/etc/hosts");
                }
              });
          return "names resolve again";
        },
        () -> node.startedAt().equals(startedAt));
  }

  private static boolean isUnknown(MemberContainer node, String name) {
    return node.exec("root", LIMIT, "getent", "ahostsv4", name).exitCode() == 2;
  }

  private static void run(MemberContainer node, String script) throws IOException {
    try {
      ExecAnswer answer = node.exec("root", LIMIT, "sh", "-ec", script, node.name().value());
      if (!answer.ok()) {
        throw new IOException(answer.describe());
      }
    } catch (DockerException paused) {
      throw new IOException(paused.getMessage(), paused);
    }
  }
}
