package dev.ordeal.engine;

import dev.ordeal.environment.running.Operation;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.Step;
import dev.ordeal.language.StepAction;
import dev.ordeal.language.Target;
import dev.ordeal.promises.Capability;
import dev.ordeal.sensors.Sensors;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs single steps on a running environment and owns the tasks of their faults and operations. */
final class StepRunner implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
  private final RunContext run;
  private final Optional<Sensors> sensors;
  private final boolean skipsMissingTargets;
  private final FaultMarks marks;
  private final FaultInjector injector;
  private final TargetResolver resolver;
  private final FaultMaker faultMaker;
  private final OperationRunner operations;
  private final CommandRunner commands;
  private final Expectations expectations;
  private final BackupRunner backups;
  private volatile Consumer<Event.FaultMarked> markListener = _ -> {};

  /**
   * @param sensors raise their rate with each fault; empty if there are none
   * @param skipsMissingTargets whether a step without a matching target is skipped; otherwise it is
   *     marked as failed
   */
  StepRunner(RunContext run, Optional<Sensors> sensors, boolean skipsMissingTargets) {
    this.run = run;
    this.sensors = sensors;
    this.skipsMissingTargets = skipsMissingTargets;
    List<Consumer<Event>> listeners = new ArrayList<>();
    sensors.ifPresent(watching -> listeners.add(watching::onEvent));
    listeners.add(event -> {
      if (event instanceof Event.FaultMarked mark) {
        markListener.accept(mark);
      }
    });
    marks = new FaultMarks(new EventBroadcast(run.recorder(), listeners));
    injector = new FaultInjector(run, marks, skipsMissingTargets);
    resolver = new TargetResolver(run, injector);
    faultMaker =
        new FaultMaker(
            resolver,
            new LinkFinder(run.environment().links(), run.environment().plan().store().members()));
    operations = new OperationRunner(run, resolver, marks);
    commands = new CommandRunner(run, resolver, injector, marks);
    expectations = new Expectations(run, resolver);
    backups = new BackupRunner(run, resolver);
  }

  TargetResolver resolver() {
    return resolver;
  }

  FaultInjector injector() {
    return injector;
  }

  CommandRunner commands() {
    return commands;
  }

  /** Tells {@code listener} of each mark of a fault or an operation. */
  void onMark(Consumer<Event.FaultMarked> listener) {
    markListener = listener;
  }

  BackupRunner backups() {
    return backups;
  }

  OperationRunner operations() {
    return operations;
  }

  /**
   * Runs the step.
   *
   * @return the result of its expectation; met if the step expects nothing. A fault that could not
   *     be applied is recorded by its mark only, and the next step follows.
   */
  StepResult run(Step step) {
    return run(step, _ -> {});
  }

  /**
   * @param lateFailure receives the failure of a command in the background
   */
  StepResult run(Step step, Consumer<StepResult> lateFailure) {
    try {
      return switch (step.action()) {
        case StepAction.Wait() -> StepResult.met();
        case StepAction.Expect expect -> await(expect);
        case StepAction.Heal heal -> heal(heal);
        case StepAction.HealEverything() -> {
          healEverything();
          yield StepResult.met();
        }
        case StepAction.DisableSensor off -> switchOff(off.disabledSensor());
        case StepAction.Injection injection -> inject(injection, step);
        // On Kubernetes, the operator does it.
        case StepAction.Rolling rolling
            when !run.environment().plan().offers(Capability.KUBERNETES) ->
            new RollingMaintenance(run, resolver, operations).perform(rolling);
        case StepAction.TakeBackup() -> backups.take();
        case StepAction.RestorePoint(String name) -> backups.mark(name);
        case StepAction.Request request -> operate(request, step);
        case StepAction.RunCommand command -> commands.run(command, step, lateFailure);
        case StepAction.Remember remember -> {
          for (Map.Entry<String, Target> each : remember.names().entrySet()) {
            resolver.remember(each.getKey(), each.getValue());
          }
          yield StepResult.met();
        }
      };
    } catch (UnresolvedTarget unresolved) {
      if (skipsMissingTargets) {
        run.note(new NotedFact.StepSkipped(step.text(), EvidenceText.of(unresolved)));
        return StepResult.met();
      }
      int id = marks.next();
      marks.put(id, step.verb(), List.of(), FaultMark.ASKED, "", step.text());
      marks.put(id, step.verb(), List.of(), FaultMark.FAILED, "", EvidenceText.of(unresolved));
      return StepResult.met();
    }
  }

  private StepResult inject(StepAction.Injection injection, Step step) throws UnresolvedTarget {
    awaitUndos();
    injector.apply(faultMaker.faults(injection), step.lasting());
    return StepResult.met();
  }

  private StepResult operate(StepAction.Request request, Step step) throws UnresolvedTarget {
    awaitUndos();
    List<Operation> wanted = operations.operations(request);
    if (step.inBackground()) {
      operations.performInBackground(wanted);
    } else {
      operations.perform(wanted);
    }
    return StepResult.met();
  }

  /**
   * In a drill, a slow undo must not make faults overlap: that needs the user's consent, and omits
   * the check of the cluster's health.
   */
  private void awaitUndos() {
    if (run.environment().plan().offers(Capability.RUNNING_CLUSTER)) {
      injector.awaitOverdue(run.interruption());
    }
  }

  private StepResult await(StepAction.Expect expect) throws UnresolvedTarget {
    var wanted = expectations.condition(expect.expectation(), run.nowNs());
    var pace = new QueryPace();
    boolean needsNoQuery = expect.expectation() instanceof StepAction.Expectation.Writes;
    boolean isMet =
        run.interruption()
            .await(
                () ->
                    (needsNoQuery || pace.isDue(run.nowNs(), run.leaders().keyChanges()))
                        && wanted.check().isMet(),
                POLL_INTERVAL,
                expect.within());
    // The condition may have become true after the last poll.
    StepResult result = isMet || !expect.needed() ? StepResult.met() : wanted.check();
    String missed = result instanceof StepResult.Unknown ? "not observed" : "not as expected";
    return result.withDetail(
        detail -> "%s within %s: %s".formatted(missed, DurationText.of(expect.within()), detail));
  }

  private StepResult heal(StepAction.Heal heal) throws UnresolvedTarget {
    List<String> members = resolver.members(heal.target());
    int healed =
        injector.heal(
            fault -> fault.affects(members) && fault.applied().fault().type().endsBy(heal.by()));
    if (healed == 0) {
      run.note("nothing to " + heal.verb() + " at " + String.join(", ", members));
    }
    return StepResult.met();
  }

  /**
   * Heals every fault and ends maintenance mode.
   *
   * @return the number of faults healed, with maintenance mode counted as one
   */
  int healEverything() {
    int healed = injector.healAll() + commands.undoAll();
    int maintenance = operations.maintenanceSinceNs().isPresent() ? 1 : 0;
    operations.endMaintenance();
    return healed + maintenance;
  }

  /** Ends all tasks; unhealed faults stay in force. */
  @Override
  public void close() {
    injector.close();
    operations.close();
    commands.close();
  }

  private StepResult switchOff(Scenario.DisabledSensor off) {
    boolean found =
        sensors.filter(watching -> watching.switchOff(off.sensor(), off.target())).isPresent();
    if (!found) {
      run.note("there is no sensor " + off.sensor() + " on " + off.target() + " to switch off");
    }
    return StepResult.met();
  }
}
