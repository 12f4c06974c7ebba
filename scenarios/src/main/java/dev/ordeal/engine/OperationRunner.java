package dev.ordeal.engine;

import dev.ordeal.environment.running.Operation;
import dev.ordeal.environment.running.Operations;
import dev.ordeal.evidence.Event.FaultMarked.Reason;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.language.StepAction;
import dev.ordeal.language.Target;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Moment;
import dev.ordeal.world.Task;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Sends an operator's requests to the agents and records their marks. */
final class OperationRunner {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);
  private final World world;
  private final Operations operations;
  private final RunInterruption interruption;
  private final TargetResolver resolver;
  private final FaultMarks marks;
  private final TaskGroup group;
  private final List<Task> background = new ArrayList<>();
  private Optional<Integer> maintenance = Optional.empty();
  private long maintenanceSinceNs;
  private Consumer<Operation> acceptance = _ -> {};

  OperationRunner(RunContext run, TargetResolver resolver, FaultMarks marks) {
    this.world = run.world();
    this.group = world.group("operations");
    this.operations = run.environment().operations();
    this.interruption = run.interruption();
    this.resolver = resolver;
    this.marks = marks;
  }

  /**
   * The operations of a step, one for each node it names.
   *
   * @throws UnresolvedTarget when no running member matches a target
   */
  List<Operation> operations(StepAction.Request action) throws UnresolvedTarget {
    return switch (action) {
      case StepAction.Switchover a -> List.of(switchover(a));
      case StepAction.Rolling _ -> List.of(new Operation.RollingRestart());
      case StepAction.Failover a -> List.of(new Operation.Failover(one(resolver, a.to())));
      case StepAction.Reconfigure a -> List.of(new Operation.Reconfigure(a.configuration()));
      case StepAction.RestartServer a -> onEach(a.target(), Operation.RestartServer::new);
      case StepAction.Reinitialize a -> onEach(a.target(), Operation.Reinitialize::new);
      case StepAction.ReplaceAgent a ->
          onEach(a.target(), node -> new Operation.ReplaceAgent(node, a.by()));
      case StepAction.Schedule a ->
          operations(a.request()).stream()
              .<Operation>map(later ->
                  new Operation.Scheduled(
                      later, world.wallClock().plus(a.in()).truncatedTo(ChronoUnit.MILLIS)))
              .toList();
      case StepAction.Maintenance a -> List.of(new Operation.Maintenance(a.on()));
    };
  }

  /**
   * Performs the operations one after the other, as {@code patronictl} does; a refusal is recorded
   * as a failure.
   */
  void perform(List<Operation> wanted) {
    recordRequests(wanted).forEach(each -> perform(each, true, Duration.ZERO));
  }

  /** The same for one operation; returns whether it was accepted. */
  boolean perform(Operation wanted) {
    return perform(recordRequests(List.of(wanted)).getFirst(), true, Duration.ZERO);
  }

  /**
   * Performs the operations while later steps go on; a refusal is not a failure, since those steps
   * may cause it.
   */
  void performInBackground(List<Operation> wanted) {
    List<Requested> requested = recordRequests(wanted);
    background.add(
        group.spawn(
            "operation " + wanted.getFirst().yamlName(),
            () -> requested.forEach(each -> perform(each, false, Duration.ZERO))));
  }

  /** An operation whose request has been recorded. */
  private record Requested(int id, Operation operation, List<String> targets) {}

  private List<Requested> recordRequests(List<Operation> wanted) {
    List<Requested> requested = new ArrayList<>();
    for (Operation operation : wanted) {
      var one = new Requested(marks.next(), operation, targets(operation));
      marks.put(one.id(), operation.yamlName(), one.targets(), FaultMark.ASKED, "", "");
      requested.add(one);
    }
    return requested;
  }

  /**
   * Waits for the answers to all operations in the background.
   *
   * @throws RunInterruption.Aborted when the run is interrupted
   */
  void awaitAnswers() {
    interruption.await(() -> background.stream().allMatch(Task::isDone), POLL_INTERVAL, LIMIT);
    background.clear();
  }

  /** Tells {@code listener} of each operation that the agents accept. */
  void onAcceptance(Consumer<Operation> listener) {
    acceptance = listener;
  }

  /** Ends all tasks. */
  void close() {
    group.kill();
  }

  /**
   * @param retryFor how long to retry after a refusal
   * @return whether it counts as applied
   */
  private boolean perform(Requested requested, boolean mustSucceed, Duration retryFor) {
    int id = requested.id();
    Operation operation = requested.operation();
    String name = operation.yamlName();
    List<String> targets = requested.targets();
    Moment end = world.monotonic().plus(retryFor);
    var answer = operations.perform(operation, LIMIT);
    while (!answer.accepted() && world.monotonic().isBefore(end)) {
      world.sleep(RETRY_INTERVAL);
      answer = operations.perform(operation, LIMIT);
    }
    if (answer.accepted()) {
      acceptance.accept(operation);
    }
    String detail = answer.describe();
    String means =
        operation instanceof Operation.UpdateNode ? "a new container" : operations.means();
    if (!answer.accepted() && mustSucceed) {
      boolean isRefusal = answer instanceof Operations.Answer.Http http && http.status() >= 400;
      marks.put(
          id,
          name,
          targets,
          FaultMark.FAILED,
          means,
          detail,
          isRefusal ? Optional.of(Reason.REFUSED) : Optional.empty());
      return false;
    }
    marks.put(id, name, targets, FaultMark.APPLIED, means, detail);
    if (operation instanceof Operation.Maintenance mode && mode.on()) {
      maintenance = Optional.of(id);
      maintenanceSinceNs = marks.nowNs();
      return true;
    }
    if (operation instanceof Operation.Maintenance) {
      // The operation that switched maintenance on is marked as ended.
      maintenance.ifPresent(on -> marks.put(on, name, targets, FaultMark.HEALED, means, "ended"));
      maintenance = Optional.empty();
    }
    marks.put(
        id,
        name,
        targets,
        FaultMark.HEALED,
        means,
        "nothing to heal",
        Optional.of(Reason.NOTHING_TO_HEAL));
    return true;
  }

  /** When maintenance mode was switched on; empty if it is off. */
  Optional<Long> maintenanceSinceNs() {
    return maintenance.map(_ -> maintenanceSinceNs);
  }

  /**
   * Ends a maintenance mode that the steps left on, since agents repair nothing while it lasts.
   * Retries, because healing may have started the agent only just now.
   */
  void endMaintenance() {
    if (maintenance.isPresent()) {
      recordRequests(List.of(new Operation.Maintenance(false)))
          .forEach(off -> perform(off, true, LIMIT));
    }
  }

  private Operation.Switchover switchover(StepAction.Switchover action) throws UnresolvedTarget {
    NodeName leader =
        resolver
            .awaitLeader()
            .orElseThrow(
                () -> new UnresolvedTarget("cannot switch over: " + resolver.whyNoLeader()));
    Optional<NodeName> candidate = Optional.empty();
    if (action.to().isPresent()) {
      candidate = Optional.of(one(resolver.afterElection(), action.to().get()));
    }
    return new Operation.Switchover(leader, candidate);
  }

  private List<Operation> onEach(Target target, Function<NodeName, Operation> operation)
      throws UnresolvedTarget {
    return resolver.afterElection().nodes(target).stream().map(operation).toList();
  }

  private static NodeName one(TargetResolver resolver, Target target) throws UnresolvedTarget {
    List<NodeName> nodes = resolver.nodes(target);
    if (nodes.size() != 1) {
      throw new UnresolvedTarget("the target must match one node, but matches " + nodes.size());
    }
    return nodes.getFirst();
  }

  private static List<String> targets(Operation operation) {
    return switch (operation) {
      case Operation.Switchover o ->
          o.candidate().isPresent()
              ? List.of(o.leader().value(), o.candidate().get().value())
              : List.of(o.leader().value());
      case Operation.Failover o -> List.of(o.candidate().value());
      case Operation.RestartServer o -> List.of(o.node().value());
      case Operation.Reinitialize o -> List.of(o.node().value());
      case Operation.UpdateNode o -> List.of(o.node().value());
      case Operation.ReplaceAgent o -> List.of(o.node().value());
      case Operation.Reconfigure _, Operation.RollingRestart _ -> List.of();
      case Operation.Scheduled o -> targets(o.operation());
      case Operation.Maintenance o -> List.of();
    };
  }
}
