package dev.ordeal.engine;

import dev.ordeal.checks.BackupRestores;
import dev.ordeal.checks.ChangesDelivered;
import dev.ordeal.checks.EveryNodeStreamsAgain;
import dev.ordeal.checks.ServiceRestored;
import dev.ordeal.engine.RunInterruption.Aborted;
import dev.ordeal.environment.Waiting;
import dev.ordeal.environment.running.Baseline;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.Inspection;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.evidence.Phase;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.Scenario.DisabledSensor;
import dev.ordeal.language.Step;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import dev.ordeal.sensors.SamplingIntervals;
import dev.ordeal.sensors.Sensors;
import dev.ordeal.workload.ApplicationWorkload;
import dev.ordeal.workload.Workload;
import dev.ordeal.world.DurationText;
import dev.ordeal.world.Moment;
import dev.ordeal.world.SimulatedWorld;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Runs a scenario on a ready environment: warm up, steps, heal everything, settle, collect. An
 * instance runs once.
 */
final class ScenarioRunner {
  private static final Duration SENSORS_READY_LIMIT = Duration.ofSeconds(10);
  private static final Duration IDLE_LOGINS_LIMIT = Duration.ofMinutes(5);
  private static final Duration PRIMARY_AFTER_INTERRUPTION = Duration.ofSeconds(45);
  private static final Duration LEADER_POLL_LIMIT = Duration.ofSeconds(5);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /** `service-restored` needs a second of operations after the last failure. */
  private static final Duration SERVICE_AFTER_SETTLING = Duration.ofSeconds(2);

  /** How long a standby may take to catch up after settling; a delayed one never does. */
  private static final Duration LATE_STANDBY = Duration.ofSeconds(15);

  private final RunContext run;
  private final Recorder recorder;
  private final Environment environment;
  private final Scenario scenario;
  private final boolean isClusterWarm;
  private final Optional<Path> logs;
  private final Workload workload;
  private final BackgroundLoad background;
  private final Sensors sensors;
  private final ElectionSampling elections;
  private final ReplicationWatch replication;
  private final StepRunner steps;
  private Optional<ApplicationWorkload> application = Optional.empty();
  private Optional<AlertWatch> alerts = Optional.empty();
  private boolean hasSettled;

  /**
   * @param run on an environment that is ready
   * @param isClusterWarm as in {@link ScenarioEngine.Preparation}
   */
  ScenarioRunner(RunContext run, Scenario scenario, boolean isClusterWarm, Optional<Path> logs) {
    this.run = run;
    this.recorder = run.recorder();
    this.environment = run.environment();
    this.scenario = scenario;
    this.isClusterWarm = isClusterWarm;
    this.logs = logs;
    background = new BackgroundLoad(run);
    elections = new ElectionSampling(run);
    replication = new ReplicationWatch(run);
    workload = new Workload(run.world(), recorder, environment.sessions(), scenario.workload());
    sensors =
        new Sensors(
            run.world(),
            recorder,
            environment.probes(),
            environment.plan(),
            SamplingIntervals.USUAL);
    run.recoverySigns().reportTo(workload::expectRecovery);
    steps = new StepRunner(run, Optional.of(sensors), scenario.skipsMissingTargets());
    steps.operations().onAcceptance(replication::accepted);
  }

  /**
   * Establishes the first leader and starts the application; after a failure, nothing has to be
   * closed.
   */
  void prepare(ScenarioEngine.Preparation preparation) {
    try {
      scenario.firstLeader().ifPresent(node -> FirstLeader.establish(run, steps.resolver(), node));
      application =
          scenario
              .workload()
              .application()
              .map(load ->
                  new ApplicationWorkload(
                      run.world(),
                      recorder,
                      preparation.startApplication(environment, load),
                      load));
      application.ifPresent(ApplicationWorkload::prepare);
      alerts = scenario.alerts().map(source -> new AlertWatch(run, source, scenario.promises()));
      alerts.ifPresent(watch -> steps.onMark(watch::marked));
      background.start(scenario.workload().background());
    } catch (RuntimeException failure) {
      alerts.ifPresent(watch -> watch.close(_ -> {}));
      application.ifPresent(started -> started.close(_ -> {}));
      steps.close();
      throw failure;
    }
  }

  /** Runs the scenario; always leaves the environment healed and the evidence closed. */
  void run() {
    String abortReason = "";
    try {
      runPhases();
    } catch (Aborted interruptionRequest) {
      abortReason = EvidenceText.of(interruptionRequest);
    } catch (RuntimeException failure) {
      abortReason = reasonOf(failure);
      throw failure;
    } finally {
      close(abortReason);
    }
  }

  private void runPhases() {
    environment.notes().forEach(run::note);
    environment.limitations().forEach(run::note);
    environment.baseline().stream()
        .flatMap(start -> start.archiveFed().stream())
        .forEach(node -> run.note(new NotedFact.ArchiveFed(node.value())));
    sensors.start();
    elections.start(scenario);
    replication.start(scenario);
    for (DisabledSensor off : scenario.sensorsOff()) {
      sensors.switchOff(off.sensor(), off.target());
    }
    if (!isClusterWarm && !Watching.is(scenario)) {
      awaitSensors();
    }
    inspect();
    startConsumer();
    workload.startIdleClients();
    awaitIdleClients("to log in", 0, IDLE_LOGINS_LIMIT);
    if (scenario.workload().idle().isPresent()) {
      // The first collection of thousands of sessions stops the sensors for up to a second. Before
      // the warm-up, that leaves no gap in the evidence.
      System.gc();
    }
    workload.start(scenario.plan().nodes());
    Moment loadStarted = run.world().monotonic();
    application.ifPresent(ApplicationWorkload::start);
    // Opening all client sessions at once briefly takes CPU time from the sensors.
    run.sensorReadiness().reset();
    // At their low rate, enough samples would take four times as long. Simulated time is free.
    if (!(run.world() instanceof SimulatedWorld)) {
      sensors.raise();
    }
    awaitSensors();
    enter(Phase.WARM_UP);
    var shortWarmUp = new ShortWarmUp(run, scenario);
    if (isClusterWarm && shortWarmUp.isPossible()) {
      shortWarmUp.await(loadStarted);
    } else {
      run.interruption().pause(scenario.warmUp());
    }
    if (passesNoWrite()) {
      endWithoutSteps();
      return;
    }
    steps.resolver().rememberFirstLeader();
    enter(Phase.FAULTS);
    run.interruption().pause(ScenarioEngine.offset(scenario, run.world()));
    if (Watching.is(scenario)) {
      new Watching(run, scenario).watch();
    } else {
      runSteps();
      alerts.ifPresent(AlertWatch::awaitFiring);
    }
    enter(Phase.HEAL);
    try (var _ = Waiting.begin(run.world(), "all faults to be healed")) {
      steps.injector().healAll();
      background.stopLongQueries();
      if (steps.commands().undoAll() > 0) {
        run.note(new NotedFact.CommandsUndone());
      }
      steps.operations().awaitAnswers();
      steps.operations().endMaintenance();
    }
    enter(Phase.SETTLE);
    long healedNs = recorder.nowNs();
    hasSettled = settle();
    if (hasSettled) {
      awaitIdleClients("to be served again", healedNs, scenario.settle());
      awaitService();
      shortWarmUp.awaitEnoughOperations();
      if (scenario.promises().stream().anyMatch(EveryNodeStreamsAgain.class::isInstance)) {
        awaitReplay();
      }
    }
    alerts.ifPresent(AlertWatch::awaitResolution);
  }

  private void awaitReplay() {
    if (!scenario.workload().background().isEmpty()) {
      new ReplayBacklog(run).awaitNone(scenario.settle());
    } else if (run.standbyLag().isAnyBehind()) {
      new ReplayBacklog(run).awaitNone(Collections.min(List.of(scenario.settle(), LATE_STANDBY)));
    }
  }

  /** Whether a user's route took no write at the start, nor since. */
  private boolean passesNoWrite() {
    return scenario.workload().writesPerSecond() > 0
        && !scenario.plan().offers(Capability.RUNNING_CLUSTER)
        && environment.baseline().filter(Baseline::passesNoWrite).isPresent()
        && !run.acknowledgements().anySince(0);
  }

  /** Faults would show nothing about a cluster that serves no write without them. */
  private void endWithoutSteps() {
    run.note(new NotedFact.WritesDoNotPass());
    enter(Phase.SETTLE);
    int index = scenario.steps().size();
    recorder.record(
        new Event.StepStarted(recorder.nowNs(), index, "settle", Event.StepStarted.SETTLE));
    recorder.record(
        new StepResult.Missed("the cluster is healthy, but no write passes through its route")
            .event(recorder.nowNs(), index));
  }

  /** Continues after the time limit: the checks judge what was observed until then. */
  private void awaitService() {
    if (application.isPresent()) {
      try (var _ = Waiting.begin(run.world(), "the application to serve its calls again")) {
        run.interruption().await(application.get().servesAgain(), POLL_INTERVAL, scenario.settle());
      }
    } else if (scenario.promises().stream().anyMatch(ServiceRestored.class::isInstance)) {
      run.interruption().pause(SERVICE_AFTER_SETTLING);
    }
  }

  /** Continues after the time limit: a consumer that never reads makes its check inconclusive. */
  private void startConsumer() {
    workload.startConsumer();
    if (!workload.isConsumerReady()) {
      try (var _ = Waiting.begin(run.world(), "the consumer to read its slot")) {
        run.interruption().await(workload::isConsumerReady, POLL_INTERVAL, scenario.settle());
      }
    }
  }

  /** Continues after the time limit: the check tells a consumer that fails from a slow one. */
  private void awaitConsumer(BooleanSupplier hasReadAll) {
    if (hasSettled && scenario.promises().stream().anyMatch(ChangesDelivered.class::isInstance)) {
      try (var _ = Waiting.begin(run.world(), "the consumer to read the last changes")) {
        run.interruption().await(hasReadAll, POLL_INTERVAL, scenario.settle());
      }
    }
  }

  private void inspect() {
    try (var _ = Waiting.begin(run.world(), "the members to be inspected")) {
      Inspections.of(scenario).forEach(each -> environment.inspect(each, recorder));
    }
  }

  /**
   * Records how many idle clients were served since an instant, when all were or the time is up.
   *
   * @param limit in addition to their interval
   */
  private void awaitIdleClients(String goal, long sinceNs, Duration limit) {
    scenario
        .workload()
        .idle()
        .ifPresent(idle -> {
          try (var waiting = Waiting.begin(run.world(), "the idle clients " + goal)) {
            run.interruption()
                .await(
                    () -> {
                      int served = workload.idleClientsServedSince(sinceNs);
                      waiting.detail(served + " of " + idle.count());
                      return served == idle.count();
                    },
                    POLL_INTERVAL,
                    limit.plus(idle.interval()));
          }
          recorder.record(
              new Event.IdleClients(
                  recorder.nowNs(), idle.count(), workload.idleClientsServedSince(sinceNs)));
        });
  }

  /** Continues after the time limit: sensors that are not ready make checks inconclusive later. */
  private void awaitSensors() {
    try (var waiting = Waiting.begin(run.world(), "the sensors to sample at their full rate")) {
      run.interruption()
          .await(
              () -> {
                List<String> missing =
                    run.sensorReadiness()
                        .missing(
                            scenario.plan().nodes().stream()
                                .filter(node -> environment.probes().canSee(Sensor.COMMIT, node))
                                .toList(),
                            scenario.sensorsOff(),
                            isClusterWarm);
                waiting.detail(String.join("; ", missing));
                return missing.isEmpty();
              },
              POLL_INTERVAL,
              SENSORS_READY_LIMIT);
    }
  }

  private void runSteps() {
    RandomGenerator pauses = run.world().random("pauses");
    for (int i = 0; i < scenario.steps().size(); i++) {
      Step step = scenario.steps().get(i);
      run.interruption()
          .pause(randomDuration(step.after().atLeast(), step.after().atMost(), pauses));
      recorder.record(new Event.StepStarted(recorder.nowNs(), i, step.text(), step.verb()));
      replication.before(step);
      int index = i;
      StepResult result =
          steps.run(step, late -> recorder.record(late.event(recorder.nowNs(), index)));
      recorder.record(result.event(recorder.nowNs(), i));
      if (!result.isMet()) {
        return;
      }
    }
    try (var _ = Waiting.begin(run.world(), "the faults to last as long as their `for` says")) {
      steps.injector().awaitDurations(run.interruption());
    }
  }

  /** The implicit last step of every scenario; whether it was met. */
  private boolean settle() {
    int index = scenario.steps().size();
    recorder.record(
        new Event.StepStarted(
            recorder.nowNs(),
            index,
            "settle within " + DurationText.of(scenario.settle()),
            Event.StepStarted.SETTLE));
    boolean writesAreExpected = scenario.workload().writesPerSecond() > 0;
    StepResult result =
        Watching.is(scenario)
            ? new Watching(run, scenario).settle()
            : new Settling(run, steps.resolver(), writesAreExpected).settle(scenario.settle());
    recorder.record(result.event(recorder.nowNs(), index));
    if (!result.isMet()) {
      keep(environment::collectStates);
    }
    return result.isMet();
  }

  private void close(String abortReason) {
    String reason = abortReason;
    try {
      reason = collect(abortReason);
      keep(environment::collectLogs);
    } catch (RuntimeException failure) {
      reason = reason.isEmpty() ? reasonOf(failure) : reason;
      throw failure;
    } finally {
      application.ifPresent(started -> started.close(this::keep));
      alerts.ifPresent(watch -> watch.close(this::keep));
      steps.close();
      recorder.record(new Event.RunEnded(recorder.nowNs(), reason.isEmpty(), reason));
    }
  }

  /**
   * Collects the data that needs a running environment, and stops load and sensors.
   *
   * @return why the run was aborted, which may happen even now; empty if it was not
   */
  private String collect(String abortReason) {
    try (var _ = Waiting.begin(run.world(), "the final rows to be read")) {
      if (!abortReason.isEmpty()) {
        enter(Phase.HEAL);
        steps.healEverything();
        if (isDrill()) {
          awaitWrite();
        }
      }
      enter(Phase.COLLECT);
      environment.inspect(new Inspection.CpuLoad(), recorder);
      alerts.ifPresent(AlertWatch::stop);
      Optional<BackupRestores> restores =
          scenario.promises().stream()
              .flatMap(each ->
                  each instanceof BackupRestores promise ? Stream.of(promise) : Stream.empty())
              .findFirst()
              .filter(_ -> hasSettled);
      restores.ifPresent(promise ->
          steps
              .resolver()
              .cluster()
              .leader()
              .ifPresent(primary -> steps.backups().beforeEnd(promise, primary)));
      workload.stop(abortReason.isEmpty() ? this::awaitConsumer : _ -> {});
      application.ifPresent(ApplicationWorkload::stop);
      String shortfall = hasSettled ? background.shortfall() : "";
      background.stop();
      if (abortReason.isEmpty()) {
        environment.inspect(new Inspection.ProxyCounters(), recorder);
        var leader = steps.resolver().awaitLeader();
        leader.ifPresent(this::awaitReport);
        if (!hasSettled && leader.isPresent() && RowCollector.isInRecovery(run, leader.get())) {
          run.note("could not read the final rows: " + leader.get() + " is still in recovery");
        } else {
          RowCollector.collect(run, leader, workload.writers());
          application.ifPresent(ApplicationWorkload::readBack);
        }
        if (hasSettled) {
          inspect();
          restores.ifPresent(
              promise -> leader.ifPresent(primary -> steps.backups().restore(promise, primary)));
          Inspections.atEnd(scenario).forEach(each -> environment.inspect(each, recorder));
        }
      } else if (isDrill()) {
        RowCollector.collect(run, steps.resolver().cluster().leader(), workload.writers());
      }
      return abortReason.isEmpty() ? shortfall : abortReason;
    } catch (Aborted interruptionRequest) {
      return EvidenceText.of(interruptionRequest);
    } finally {
      elections.stop();
      replication.stop();
      sensors.stop();
    }
  }

  /**
   * Checks take the rows of the recorded leader, and a sensor that polls reports a new one late.
   */
  private void awaitReport(NodeName leader) {
    if (!run.interruption()
        .await(() -> run.leaders().isRecorded(leader), POLL_INTERVAL, LEADER_POLL_LIMIT)) {
      recorder.record(new Event.LeaderUnreported(recorder.nowNs(), leader.value()));
      run.note(
          "%s is the leader, but the watch on the leader key did not report it within %s"
              .formatted(leader, DurationText.of(LEADER_POLL_LIMIT)));
    }
  }

  /** Its losses are real, so they are counted even after an interruption. */
  private boolean isDrill() {
    return scenario.plan().offers(Capability.RUNNING_CLUSTER) && !workload.writers().isEmpty();
  }

  private void awaitWrite() {
    long sinceNs = recorder.nowNs();
    new RunInterruption(run.world())
        .await(
            () -> run.acknowledgements().anySince(sinceNs),
            POLL_INTERVAL,
            PRIMARY_AFTER_INTERRUPTION);
  }

  private void keep(Consumer<Path> collector) {
    logs.ifPresent(folder -> run.masking().collect(folder, collector));
  }

  private static String reasonOf(RuntimeException failure) {
    return "Ordeal failed: " + EvidenceText.of(failure);
  }

  private void enter(Phase phase) {
    recorder.record(new Event.PhaseStarted(recorder.nowNs(), phase));
  }

  static Duration randomDuration(Duration atLeast, Duration atMost, RandomGenerator random) {
    long spread = atMost.minus(atLeast).toNanos();
    return spread <= 0 ? atLeast : atLeast.plusNanos(random.nextLong(spread));
  }
}
