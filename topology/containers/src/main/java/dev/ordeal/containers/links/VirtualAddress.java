package dev.ordeal.containers.links;

import dev.ordeal.containers.engine.KeptShell;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.Wait;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.VirtualAddressPlan;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.live.machine.Parallel;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Watches the virtual address, and extends faults to the protocols that move it. Without such an
 * address it does nothing.
 */
public final class VirtualAddress implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofSeconds(20);

  private final EnvironmentPlan plan;
  private final Addresses addresses;
  private final Function<NodeName, MemberContainer> enter;
  private final Map<NodeName, KeptShell> shells = new ConcurrentHashMap<>();
  private final Set<NodeName> down = ConcurrentHashMap.newKeySet();
  private final Map<Object, List<Cut.Flow>> cuts = new LinkedHashMap<>();

  /**
   * @param enter gives a container with nftables in the network namespace of a member that has just
   *     started
   */
  public VirtualAddress(
      EnvironmentPlan plan, Addresses addresses, Function<NodeName, MemberContainer> enter) {
    this.plan = plan;
    this.addresses = addresses;
    this.enter = enter;
  }

  /** To be called when the members have started. */
  public synchronized void open() {
    cuts.clear();
    down.clear();
    Parallel.forEach(
        VirtualAddressPlan.candidates(plan),
        member -> {
          connect(member);
          load(member, false);
        });
  }

  /** Removes the address from network namespaces that outlive their members. */
  public void clear() {
    shells.keySet().forEach(this::takeFrom);
  }

  /** Empty if that is unknown. */
  public Optional<Boolean> isHeldBy(NodeName member) {
    try {
      return Optional.of(!down.contains(member) && !run(member, show()).isBlank());
    } catch (EnvironmentFailed e) {
      return Optional.empty();
    }
  }

  /** Waits until exactly one member has the address; without a proxy, the leader. */
  public void awaitHolder(Wait wait, Supplier<Optional<NodeName>> leader) {
    if (shells.isEmpty()) {
      return;
    }
    wait.until(
        "the virtual address",
        () -> {
          List<NodeName> holders =
              VirtualAddressPlan.candidates(plan).stream()
                  .filter(member -> isHeldBy(member).equals(Optional.of(true)))
                  .toList();
          if (holders.size() != 1) {
            return List.of(holders.size() + " members have it");
          }
          return plan.offers(Capability.ROUTED_READS)
                  || leader.get().equals(Optional.of(holders.getFirst()))
              ? List.of()
              : List.of(holders.getFirst() + " has it, but is not the leader");
        });
  }

  /** The member loses the address, and does not tell its peers. */
  public synchronized void down(NodeName member) {
    if (shells.containsKey(member)) {
      load(member, true);
      takeFrom(member);
      down.add(member);
    }
  }

  /** Called before a member starts: a program beside it may have taken the address again. */
  public synchronized void starting(NodeName member) {
    if (down.contains(member)) {
      takeFrom(member);
      load(member, false);
    }
  }

  /** Ends {@link #down}, once the member runs. */
  public synchronized void up(NodeName member) {
    if (down.contains(member)) {
      connect(member);
      load(member, false);
      down.remove(member);
    }
  }

  /** Drops VRRP and ARP between the ends that {@code flows} separate; none to end that. */
  public synchronized void cut(Object holder, List<Cut.Flow> flows) {
    cuts.compute(holder, (_, _) -> flows.isEmpty() ? null : flows);
    Parallel.forEach(
        shells.keySet().stream().filter(member -> !down.contains(member)).toList(),
        member -> load(member, false));
  }

  private void connect(NodeName member) {
    Optional.ofNullable(shells.put(member, enter.apply(member).shell()))
        .ifPresent(KeptShell::close);
  }

  private void load(NodeName member, boolean isDown) {
    List<Cut.Flow> dropped = cuts.values().stream().flatMap(List::stream).toList();
    run(
        member,
        "nft '" + new VirtualAddressRules(plan, addresses, member).script(dropped, isDown) + "'");
  }

  private String show() {
    return "ip -oneline address show to " + addresses.virtualAddress().orElseThrow();
  }

  /** For a member whose container has ended, but not its network namespace. */
  public void takeFrom(NodeName member) {
    if (shells.containsKey(member)) {
      run(member, "ip address flush to " + addresses.virtualAddress().orElseThrow());
    }
  }

  private String run(NodeName member, String command) {
    try {
      ExecAnswer answer = Objects.requireNonNull(shells.get(member)).run(command, LIMIT);
      if (!answer.ok()) {
        throw new IOException(answer.describe());
      }
      return answer.output();
    } catch (IOException e) {
      throw new EnvironmentFailed(
          "could not control the virtual address on " + member + ": " + e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    shells.values().forEach(KeptShell::close);
  }
}
