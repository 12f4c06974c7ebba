package dev.ordeal.language;

import dev.ordeal.environment.Command;
import dev.ordeal.environment.Component;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.fault.FaultType;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Scalars;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** What a step does, with unresolved targets. */
public sealed interface StepAction {
  /** The part of a target that kill, stop, pause and restart apply to. */
  enum Part {
    /** The whole member: a node, a store member, a proxy. */
    WHOLE,
    AGENT,
    GUARDIAN,
    SERVER,
    /** The process of a server that accepts connections, without those that serve them. */
    POSTMASTER,
    BACKEND,
    /** The startup process of a standby. */
    REPLAY,
    CHECKPOINTER,
    POOLER,
    CONSUL_AGENT
  }

  /** Injects a fault into whatever matches its target when the step runs. */
  sealed interface Injection extends StepAction {
    FaultType type();
  }

  /** One fault for each node. */
  record OnNodes(FaultType type, Target target, Function<NodeName, Fault> fault)
      implements Injection {}

  /** One fault for each member, or for a process of each node. */
  record OnComponents(FaultType type, Part part, Target target, Function<Component, Fault> fault)
      implements Injection {}

  /** One fault for all links; one way means the connections that {@code from} opens. */
  record OnLinks(FaultType type, Links links, Function<List<Link>, Fault> fault)
      implements Injection {}

  /** One fault for all links; one way means the bytes that {@code from} sends. */
  record OnFlows(FaultType type, Links links, Function<List<Cut.Flow>, Fault> fault)
      implements Injection {}

  /** A fault without a member as its target, such as one in the store. */
  record OnKeys(FaultType type, Fault fault) implements Injection {}

  /** Ends the faults at the target that {@code by} ends. */
  record Heal(FaultType.End by, Target target) implements StepAction {
    /** The word in the step: {@code start}, {@code resume} or {@code heal}. */
    public String verb() {
      return Scalars.word(by);
    }
  }

  /** Heals every fault in force. */
  record HealEverything() implements StepAction {}

  /** Requests an operation from the agents, as an operator does. */
  sealed interface Request extends StepAction {}

  record Switchover(Optional<Target> to) implements Request {}

  /** Restarts or updates all nodes, the primary last and after a switchover. */
  sealed interface Rolling extends Request {}

  record RollingRestart() implements Rolling {}

  /** With neither, the nodes get new containers of their present image. */
  record RollingUpdate(Optional<String> image, Optional<String> patroni) implements Rolling {}

  /** Takes a full backup of the primary. */
  record TakeBackup() implements StepAction {}

  /** Names a moment to which a backup can be restored. */
  record RestorePoint(String name) implements StepAction {}

  record Failover(Target to) implements Request {}

  record Reconfigure(SortedMap<String, String> configuration) implements Request {
    public Reconfigure {
      configuration = new TreeMap<>(configuration);
    }
  }

  record RestartServer(Target target) implements Request {}

  record Reinitialize(Target target) implements Request {}

  /** Replaces the agent of the target by another one. */
  record ReplaceAgent(Target target, AgentPlan.Kind by) implements Request {}

  /** Asks the agents to perform a switchover or a restart when {@code in} has passed. */
  record Schedule(Request request, Duration in) implements Request {}

  record Maintenance(boolean on) implements Request {}

  /**
   * Waits until the expectation is met, for at most {@code within}.
   *
   * @param needed whether the run fails if it is not met; otherwise the next step follows
   */
  record Expect(Expectation expectation, Duration within, boolean needed) implements StepAction {}

  /**
   * Runs a user's command on each member.
   *
   * @param undo runs when it is healed
   * @param limit empty for the default
   * @param result the expected output, without surrounding white space; empty for any
   * @param status the expected exit status
   * @param within how long it is repeated until it ends as expected; zero to run it once
   */
  record RunCommand(
      Target target,
      Command command,
      Optional<Command> undo,
      Optional<Duration> limit,
      Optional<String> result,
      int status,
      boolean isFault,
      Duration within)
      implements StepAction {
    public FaultType type() {
      return command.language() == Command.Language.SQL ? FaultType.SQL : FaultType.EXEC;
    }

    RunCommand repeatedFor(Duration time) {
      return new RunCommand(target, command, undo, limit, result, status, isFault, time);
    }
  }

  /** Gives names to the members that match targets now. */
  record Remember(SortedMap<String, Target> names) implements StepAction {
    public Remember {
      names = new TreeMap<>(names);
    }
  }

  /** Switches a sensor off. */
  record DisableSensor(Scenario.DisabledSensor disabledSensor) implements StepAction {}

  /** Only lets time pass. */
  record Wait() implements StepAction {}

  /**
   * All links between the two ends, or only the direction from {@code from} to {@code to}.
   *
   * @param oneWay bytes from {@code from} to {@code to} only, whichever side opened the connection
   * @param services the ports meant; empty for all
   */
  record Links(Target from, Target to, boolean oneWay, Set<Service> services) {
    public Links {
      services = Collections.unmodifiableSortedSet(new TreeSet<>(services));
    }
  }

  /** The service that listens on a port. */
  enum Service {
    POSTGRESQL,
    REST,
    DCS,
    DCS_PEERS,
    PROXY;

    /**
     * Whether {@code link} carries this service. What a node's client agent exchanges on the ports
     * of the store's peers is the node's access to the store.
     */
    public boolean isOn(Link link, List<NodeName> store) {
      boolean isBetweenMembers =
          store.stream()
              .map(NodeName::value)
              .toList()
              .containsAll(List.of(link.source(), link.destination()));
      return switch (this) {
        case DCS ->
            listensOn(link.port()) || (!isBetweenMembers && DCS_PEERS.listensOn(link.port()));
        case DCS_PEERS -> isBetweenMembers && listensOn(link.port());
        case POSTGRESQL, REST, PROXY -> listensOn(link.port());
      };
    }

    /** Whether this service listens on {@code port}. */
    public boolean listensOn(int port) {
      return switch (this) {
        case POSTGRESQL -> port == ServicePorts.POSTGRESQL;
        case REST -> port == ServicePorts.REST;
        case DCS -> Stream.of(StoreKind.values()).anyMatch(kind -> kind.clientPort() == port);
        case DCS_PEERS ->
            Stream.of(StoreKind.values()).anyMatch(kind -> kind.peerPorts().contains(port));
        case PROXY -> port == ServicePorts.PROXY_PRIMARY || port == ServicePorts.PROXY_REPLICAS;
      };
    }
  }

  /** A condition that a step waits for. */
  sealed interface Expectation {
    /**
     * The holder of the leader key is a node other than the leader that a fault or operation last
     * affected, the leader at the start of the latest one, none, or a target.
     */
    record LeaderIs(Holder holder, Optional<Target> target) implements Expectation {}

    /** Writes through the primary port are acknowledged, or are not. */
    record Writes(boolean flowing) implements Expectation {}

    /** At least this number of replicas stream from the leader. */
    record Streaming(int replicas) implements Expectation {}

    /** The expected holder of the leader key. */
    enum Holder {
      ANOTHER_NODE,
      THE_SAME_NODE,
      NOBODY,
      TARGET
    }
  }
}
