package dev.ordeal.calibration;

import dev.ordeal.containers.ContainerEnvironment;
import dev.ordeal.environment.Component;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.fault.Kill;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.Operation;
import dev.ordeal.environment.running.Operations;
import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions.Entry;
import dev.ordeal.evidence.Reach;
import dev.ordeal.language.WorkloadPlan;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.delays.Delay;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.delays.DelaysFile;
import dev.ordeal.workload.Workload;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import dev.ordeal.world.Task;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongUnaryOperator;

/**
 * Measures on real components the delays that the simulation uses. Clients and sensors run
 * meanwhile as in a trial, since containers share the CPUs and simulated servers do not.
 *
 * <p>Delays that cannot be measured alone are derived. Of a round trip on the server's socket,
 * three fifths are the statement and one fifth is each direction. A round trip from outside is that
 * statement and two hops. A login with its first statement is eight hops and the start of the
 * backend, with as many concurrent logins as a failover causes. An agent's answer is two hops and
 * its processing. The times for stop, start and promotion of servers and for the steps of agents
 * come from the logs of switchovers and crashes in newly created environments. The reload and the
 * start of HAProxy are not measured.
 */
final class DelayMeasurement {
  /** Takes about a minute, but much longer on a busy machine. */
  private static final Duration SERVER_LIMIT = Duration.ofMinutes(15);

  private static final Duration CALL = Duration.ofSeconds(2);
  private static final Duration START_LIMIT = Duration.ofSeconds(30);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);
  private static final int TRIPS = 300;
  private static final int BURSTS = 10;
  private static final int STARTS = 6;
  private static final int TRIALS = 12;

  /** The usual warm-up of scenarios. */
  private static final Duration WARM_UP = Duration.ofSeconds(3);

  private static final long HOPS_OF_A_LOGIN = 8;
  private static final long MINIMUM_MICROSECONDS = 10;

  /** The workload of most scenarios in the library. */
  private static final WorkloadPlan WORKLOAD =
      new WorkloadPlan(
          100,
          4,
          50,
          4,
          0,
          0,
          0,
          Duration.ofSeconds(2),
          WorkloadPlan.Reconnect.ONE_BY_ONE,
          false,
          Optional.empty(),
          Optional.empty(),
          List.of(),
          Optional.empty(),
          WorkloadPlan.USUAL_QUEUE_LIMIT);

  private final ContainerEnvironment environment;
  private final World world;
  private final SequencedMap<String, Delay> delays;

  private DelayMeasurement(ContainerEnvironment environment, World world, Delays before) {
    this.environment = environment;
    this.world = world;
    this.delays = before.byName();
  }

  /**
   * Measures the delays; those that cannot be measured are taken from {@code before}.
   *
   * @param environment a running and steady environment
   * @param machine a description of this machine
   * @param logs the folder for the logs of the components
   * @throws EnvironmentFailed if it does not become steady again after a fault; the logs show why
   */
  static DelaysFile of(
      ContainerEnvironment environment, World world, Delays before, String machine, Path logs) {
    var times = new DelayMeasurement(environment, world, before);
    try {
      times.underLoad(times::measure);
      for (int i = 0; i < TRIALS; i++) {
        environment.recycle();
        times.underLoad(i % 2 == 0 ? times::switchOver : times::crash);
      }
      environment.collectLogs(logs, Instant.EPOCH);
      LoggedTimes.below(logs).forEach((name, found) -> times.delays.put(name, Delay.of(found)));
    } catch (EnvironmentFailed e) {
      environment.collectLogs(logs);
      throw new EnvironmentFailed(e.getMessage() + "; logs: " + logs, e);
    } catch (SessionFailure | FaultUnavailable e) {
      throw new IllegalStateException("could not measure the delays: " + e.getMessage(), e);
    }
    return new DelaysFile(world.wallClock(), machine, Delays.of(times.delays));
  }

  /** A measurement while clients and sensors are running. */
  @FunctionalInterface
  private interface Measurement {
    void take() throws SessionFailure, FaultUnavailable;
  }

  private void underLoad(Measurement measurement) throws SessionFailure, FaultUnavailable {
    try (var sensors = new OpenSensors(environment, world)) {
      var workload = new Workload(world, sensors, environment.sessions(), WORKLOAD);
      workload.start(List.of());
      try {
        measurement.take();
      } finally {
        workload.stop();
      }
    }
  }

  private void measure() throws SessionFailure, FaultUnavailable {
    SortedMap<String, List<Long>> server =
        ServerTimes.on(environment.nodes().getLast(), SERVER_LIMIT);
    List<Long> trips = take(server, "round-trip");
    List<Long> commits = take(server, "commit");
    server.forEach((name, times) -> delays.put(name, Delay.of(times)));
    put("query", trips, trip -> trip * 3 / 5);
    put("local", trips, trip -> trip / 5);
    put("fsync", commits, commit -> commit - median(trips));
    NodeName replica = environment.plan().nodes().getLast();
    long statement = median(trips) * 3 / 5;
    List<Long> fromOutside = roundTrips(new Entry.Beside(replica));
    put("hop", fromOutside, trip -> (trip - statement) / 2);
    long hop = Math.max(MINIMUM_MICROSECONDS, (median(fromOutside) - statement) / 2);
    put("backend-start", logins(new Entry.Beside(replica)), all -> all - HOPS_OF_A_LOGIN * hop);
    put("rest-answer", answers(replica), all -> all - 2 * hop);
    put("agent-start", starts(new Component.Agent(replica), () -> agentAnswers(replica)), t -> t);
    NodeName member = environment.plan().store().members().getLast();
    put("store-start", starts(new Component.StoreMember(member), () -> serves(member)), t -> t);
  }

  private void switchOver() {
    world.sleep(WARM_UP);
    var switchover = new Operation.Switchover(leader(), Optional.empty());
    Operations.Answer answer = environment.operations().perform(switchover, START_LIMIT);
    if (!answer.accepted()) {
      throw new IllegalStateException("a switchover was refused: " + answer.text());
    }
    environment.awaitSteady(START_LIMIT);
  }

  private void crash() throws FaultUnavailable {
    world.sleep(WARM_UP);
    environment.faults().apply(new Kill(new Component.Server(leader()))).heal();
    environment.awaitSteady(START_LIMIT);
  }

  private NodeName leader() {
    return environment
        .probes()
        .cluster(CALL)
        .leader()
        .orElseThrow(() ->
            new IllegalStateException(
                "could not measure the delays: no node holds the leader key"));
  }

  private static List<Long> take(SortedMap<String, List<Long>> from, String name) {
    return Optional.ofNullable(from.remove(name))
        .orElseThrow(() ->
            new IllegalStateException("the timing script returned no measurement of " + name));
  }

  private void put(String name, List<Long> microseconds, LongUnaryOperator share) {
    delays.put(
        name,
        Delay.of(
            microseconds.stream()
                .map(t -> Math.max(MINIMUM_MICROSECONDS, share.applyAsLong(t)))
                .toList()));
  }

  private static long median(List<Long> microseconds) {
    return Delay.of(microseconds).median() / 1000;
  }

  private List<Long> roundTrips(Entry entry) throws SessionFailure {
    List<Long> times = new ArrayList<>();
    try (Session session = environment.sessions().open(entry, CALL)) {
      for (int i = 0; i < TRIPS; i++) {
        Moment begin = world.monotonic();
        session.readRegister("k1", CALL);
        times.add(since(begin));
      }
    }
    return times;
  }

  private List<Long> logins(Entry entry) {
    TaskGroup clients = world.group("logins");
    Mailbox<Long> taken = world.mailbox();
    List<Long> times = new ArrayList<>();
    for (int i = 0; i < BURSTS; i++) {
      List<Task> burst = new ArrayList<>();
      for (int client = 0; client < WORKLOAD.writers() + WORKLOAD.readers(); client++) {
        burst.add(clients.spawn("login", () -> taken.put(login(entry))));
      }
      for (Task login : burst) {
        login.join(CALL.multipliedBy(2));
        // Fails instead of omitting a missing login, which would be the slowest one.
        times.add(
            taken
                .take(CALL)
                .orElseThrow(() ->
                    new IllegalStateException("could not measure the delays: a login timed out")));
      }
    }
    return times;
  }

  private long login(Entry entry) {
    Moment begin = world.monotonic();
    try (Session session = environment.sessions().open(entry, CALL)) {
      session.readRegister("k1", CALL);
    } catch (SessionFailure e) {
      throw new IllegalStateException("could not log in to PostgreSQL: " + e.getMessage(), e);
    }
    return since(begin);
  }

  private List<Long> answers(NodeName node) {
    List<Long> times = new ArrayList<>();
    for (int i = 0; i < TRIPS; i++) {
      Moment begin = world.monotonic();
      if (agentAnswers(node)) {
        times.add(since(begin));
      }
    }
    return times;
  }

  /** The times from the start command to the first answer. */
  private List<Long> starts(Component component, BooleanSupplier answers) throws FaultUnavailable {
    List<Long> times = new ArrayList<>();
    for (int i = 0; i < STARTS; i++) {
      var killed = environment.faults().apply(new Kill(component));
      Moment begin = world.monotonic();
      killed.heal();
      Moment end = begin.plus(START_LIMIT);
      while (!answers.getAsBoolean() && world.monotonic().isBefore(end)) {
        world.sleep(POLL_INTERVAL);
      }
      times.add(since(begin));
      environment.awaitSteady(START_LIMIT);
    }
    return times;
  }

  private boolean agentAnswers(NodeName node) {
    return environment.probes().agent(node, CALL).reach() == Reach.ANSWERED;
  }

  private boolean serves(NodeName member) {
    return environment.probes().storeWrite(member, CALL) == Reach.ANSWERED;
  }

  private long since(Moment begin) {
    return world.monotonic().since(begin).toNanos() / 1000;
  }
}
