package dev.ordeal.containers.faults;

import com.github.dockerjava.api.exception.DockerException;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.containers.links.MovedLinks;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.ChangeAddress;
import dev.ordeal.environment.fault.CutDns;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.environment.running.NoFaultTarget;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Injects DNS faults by changing the hosts files of members, which the engine regenerates at a
 * restart.
 */
final class DnsFaults {
  private static final Duration LIMIT = Duration.ofSeconds(20);

  /** The engine's name server would answer with addresses that bypass the links. */
  private static final String HIDE =
      """
      sed -i 's/^hosts:.*/hosts: files/' /etc/nsswitch.conf
      cp /etc/hosts /etc/hosts.complete
      awk -v own="$0" '$2 == "localhost" || $2 == own' /etc/hosts.complete >/etc/hosts
      """;

  /**
   * Also while {@link #HIDE} is in force. Both addresses have the same length, so the file is never
   * truncated.
   */
  private static final String POINT =
      """
      for file in /etc/hosts /etc/hosts.complete; do
        if [ -e $file ]; then
          lines=$(sed -E 's/^[0-9.]+(.%s)$/%s\\1/' $file)
          echo "$lines" 1<>$file
        fi
      done
      """;

  private static final int NOT_FOUND = 2;

  private DnsFaults() {}

  static AppliedFault hide(FaultContext context, CutDns fault)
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

  /** Proxies and clients are left out: ours have no resolver, whatever the user's would do. */
  static AppliedFault move(FaultContext context, ChangeAddress fault)
      throws IOException, FaultUnavailable {
    String name = fault.component().host().value();
    MovedLinks moved = context.links().moved();
    Map<NodeName, String> peers = new TreeMap<>();
    for (Link link : context.addresses().links()) {
      var source = new NodeName(link.source());
      if (link.destination().equals(name)
          && (context.plan().nodes().contains(source)
              || context.plan().store().members().contains(source))
          && !context.machine(source).status().equals("exited")) {
        peers.put(source, context.links().listen(link).address());
      }
    }
    if (peers.isEmpty() || peers.values().stream().anyMatch(moved::contains)) {
      throw new NoFaultTarget(name + " has no running peer, or has a new address already");
    }
    NodeName host = fault.component().host();
    if (context.machine(host).status().equals("exited")) {
      context.repeatUntilDone(LIMIT, () -> moved.requireNoPendingConnection(host));
    }
    InjectedFault.Healing back =
        () -> {
          context.repeatUntilDone(
              LIMIT, () -> point(context, name, peers, UnaryOperator.identity()));
          moved.remove(peers.values());
          return "it has its first address again";
        };
    try {
      moved.add(peers);
      point(context, name, peers, MovedLinks::secondAddress);
    } catch (IOException e) {
      back.heal();
      throw e;
    }
    return InjectedFault.lasting(
        context.world(),
        fault,
        "hosts files and packet drop",
        () ->
            peers.entrySet().stream()
                .filter(peer ->
                    lookUp(context.machine(peer.getKey()), name)
                        .output()
                        .startsWith(MovedLinks.secondAddress(peer.getValue()) + " "))
                .findFirst()
                .map(peer -> peer.getKey() + " resolves the new address"),
        back);
  }

  private static void point(
      FaultContext context, String name, Map<NodeName, String> peers, UnaryOperator<String> address)
      throws IOException {
    for (var peer : peers.entrySet()) {
      MemberContainer member = context.machine(peer.getKey());
      if (!member.status().equals("exited")) {
        run(member, POINT.formatted(name, address.apply(peer.getValue())));
      }
    }
  }

  private static ExecAnswer lookUp(MemberContainer member, String name) {
    return member.exec("root", LIMIT, "getent", "ahostsv4", name);
  }

  private static boolean isUnknown(MemberContainer node, String name) throws IOException {
    ExecAnswer answer = lookUp(node, name);
    if (!answer.ok() && answer.exitCode() != NOT_FOUND) {
      throw new IOException("getent: " + answer.describe());
    }
    return !answer.ok();
  }

  /** One at a time, since faults are applied and healed in parallel. */
  private static synchronized void run(MemberContainer node, String script) throws IOException {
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
