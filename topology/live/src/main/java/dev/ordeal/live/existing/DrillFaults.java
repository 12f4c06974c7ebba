package dev.ordeal.live.existing;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.fault.DrillPermission;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.Faults;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.environment.running.Operation;
import dev.ordeal.environment.running.Operations;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Injects faults and requests operations on a user's running cluster, if the user allows them and
 * the cluster is healthy. Nothing else disturbs such a cluster.
 */
final class DrillFaults implements Faults, Operations {
  private static final Duration PROBE_LIMIT = Duration.ofMillis(500);

  private final World world;
  private final DrillActions drill;
  private final ClusterHealth health;
  private final Operations agents;
  private int inForce;

  DrillFaults(World world, DrillActions drill, ClusterHealth health, Operations agents) {
    this.world = world;
    this.drill = drill;
    this.health = health;
    this.agents = agents;
  }

  /**
   * While a fault is in force the cluster cannot be healthy; the scenario has then planned the next
   * one.
   */
  private synchronized DrillFault admit(Optional<DrillFault> wanted) throws FaultUnavailable {
    drill.faultRequested();
    if (wanted.filter(drill.allowed()::contains).isEmpty()) {
      drill.stop("the environment file does not allow a step");
    }
    if (wanted.equals(Optional.of(DrillFault.ISOLATE)) && health.clientsArriveLikeSensors()) {
      drill.stop(
          "`isolate` would not affect clients that reach a member straight from this machine");
    }
    if (drill.stopReason().isEmpty() && inForce == 0) {
      try {
        drill.obstacle(health::obstacle).ifPresent(drill::stop);
      } catch (UnsupportedProject e) {
        drill.stop(String.valueOf(e.getMessage()));
      }
    }
    if (drill.stopReason().isPresent()) {
      throw new FaultUnavailable("the drill has ended: " + drill.stopReason().get());
    }
    inForce++;
    return wanted.orElseThrow();
  }

  private synchronized void ended() {
    inForce--;
  }

  @Override
  public Answer perform(Operation operation, Duration limit) {
    try {
      admit(
          switch (operation) {
            case Operation.Switchover _ -> Optional.of(DrillFault.SWITCHOVER);
            case Operation.RollingRestart _ -> Optional.of(DrillFault.ROLLING_RESTART);
            default -> Optional.empty();
          });
    } catch (FaultUnavailable e) {
      return new Answer.OfCommand(false, String.valueOf(e.getMessage()));
    }
    ended();
    Answer answer = agents.perform(operation, limit);
    if (!answer.accepted()) {
      drill.stop("the " + operation.yamlName().replace('-', ' ') + " failed: " + answer.describe());
    }
    return answer;
  }

  @Override
  public String means() {
    return agents.means();
  }

  @Override
  public AppliedFault apply(Fault fault) throws FaultUnavailable {
    DrillFault kind = admit(DrillPermission.of(fault));
    List<FaultOrder> orders = orders(kind, fault);
    InjectedFault.Check ofServers =
        kind == DrillFault.STOP_OPERATOR
            ? Optional::empty
            : effect(kind, new NodeName(orders.getFirst().member()));
    Moment deadline = world.monotonic().plus(drill.deadline());
    List<FaultOrder> begun = new ArrayList<>();
    List<DrillActions.Caused> results = new ArrayList<>();
    try {
      for (FaultOrder order : orders) {
        begun.add(order);
        results.add(drill.apply(order));
      }
    } catch (IOException e) {
      throw new FaultUnavailable(e.getMessage() + "; " + undo(begun).orElse("its undo was run"), e);
    }
    DrillActions.Caused caused = results.getFirst();
    String means = caused.means();
    InjectedFault.Check effect = caused.effect().isPresent() ? caused::effect : ofServers;
    if (caused.repair().isPresent()) {
      return InjectedFault.momentary(
          world, fault, means, effect, undo(orders).orElse(caused.repair().get()));
    }
    return InjectedFault.lasting(
        world,
        fault,
        means,
        effect,
        () -> {
          boolean isLate = world.monotonic().isAfter(deadline);
          Optional<String> problem =
              undo(orders)
                  .or(() ->
                      Optional.of("a timer had undone it at its `deadline` already")
                          .filter(_ -> isLate));
          if (problem.isPresent()) {
            drill.stop(problem.get());
            throw new IOException(problem.get());
          }
          return "undone";
        });
  }

  /** Tries each one, and returns the first failure. */
  private Optional<String> undo(List<FaultOrder> orders) {
    List<String> failures = new ArrayList<>();
    for (FaultOrder order : orders) {
      try {
        drill.undo(order);
      } catch (IOException e) {
        failures.add(String.valueOf(e.getMessage()));
      }
    }
    ended();
    return failures.stream().findFirst();
  }

  private List<FaultOrder> orders(DrillFault kind, Fault fault) {
    SortedMap<String, List<String>> peers = new TreeMap<>();
    switch (fault) {
      case Cut cut when kind == DrillFault.ISOLATE ->
          cut.links().stream()
              .filter(link -> link.source().equals(Link.CLIENTS))
              .forEach(link -> peers.put(link.destination(), List.of()));
      case Cut cut ->
          cut.links()
              .forEach(link ->
                  peers
                      .computeIfAbsent(link.source(), _ -> new ArrayList<>())
                      .add(
                          health
                              .addresses()
                              .member(new NodeName(link.destination()))
                              .postgresql()));
      case Fault.OnComponent part -> peers.put(part.component().host().value(), List.of());
      default -> peers.put(fault.targets().getFirst(), List.of());
    }
    return peers.entrySet().stream()
        .map(each -> new FaultOrder(kind, each.getKey(), each.getValue()))
        .toList();
  }

  private InjectedFault.Check effect(DrillFault kind, NodeName node) {
    Probes probes = health.probes();
    if (kind == DrillFault.FREEZE_AGENT) {
      return () ->
          InjectedFault.effectIf(
              probes.agent(node, PROBE_LIMIT).reach() == Reach.SILENT, "the agent does not answer");
    }
    boolean isCut = kind == DrillFault.ISOLATE || kind == DrillFault.CUT_REPLICATION;
    Optional<String> started = isCut ? Optional.empty() : health.startTime(node);
    return () -> {
      if (isCut && isReplicaBehind(probes)) {
        return Optional.of("a replica no longer follows the primary");
      }
      if (probes.server(node, PROBE_LIMIT).reach() != Reach.ANSWERED) {
        return Optional.of("the server does not answer");
      }
      return started
          .filter(before -> !health.startTime(node).orElse(before).equals(before))
          .map(_ -> "the server was restarted");
    };
  }

  private boolean isReplicaBehind(Probes probes) {
    Supplier<Stream<Lsn>> positions =
        () ->
            health.plan().nodes().stream()
                .flatMap(node -> probes.server(node, PROBE_LIMIT).lsn().stream());
    Optional<Lsn> newest = positions.get().max(Lsn::compareTo);
    world.sleep(PROBE_LIMIT);
    return newest
        .filter(goal -> positions.get().anyMatch(own -> own.compareTo(goal) < 0))
        .isPresent();
  }
}
