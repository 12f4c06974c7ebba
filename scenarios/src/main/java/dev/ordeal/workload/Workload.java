package dev.ordeal.workload;

import static dev.ordeal.evidence.OperationKind.APPEND;
import static dev.ordeal.evidence.OperationKind.READ_LATEST;

import dev.ordeal.environment.running.Sessions;
import dev.ordeal.environment.running.Sessions.Entry;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.language.WorkloadPlan;
import dev.ordeal.names.NodeName;
import dev.ordeal.workload.ClientPool.ExtraClients;
import dev.ordeal.workload.OperationLog.Request;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import dev.ordeal.world.Task;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Starts and stops all clients of a run, which put the scenario's load on the cluster. Operations
 * are due at fixed instants, whatever the outcome of earlier ones, and each is recorded exactly
 * once.
 */
public final class Workload {
  private static final Entry PRIMARY = new Entry.Primary();
  private static final Entry REPLICAS = new Entry.Replicas();
  private static final int SPREAD_WRITERS = 16;
  private static final int SPREAD_READERS = 8;
  private static final ExtraClients BESIDE = new ExtraClients(1, 1);

  // The clients on a database that has other users.
  private static final int SHARED_WRITERS = 3;
  private static final int SHARED_READERS = 2;
  private static final ExtraClients SPARE = new ExtraClients(1, 0);

  /**
   * The first statements are slow in this process and in new backends, and so few clients cannot
   * make up for that. For this long, operations wait for a client instead of being given up.
   */
  private static final Duration SHARED_START_UP = Duration.ofSeconds(1);

  /** Readers reconnect regularly, as applications do, so that load balancing can be measured. */
  private static final int READS_PER_SESSION = 40;

  /** Where sessions are scarce, an extra client gives up its own after this time without work. */
  private static final Duration EXTRA_IDLE_LIMIT = Duration.ofSeconds(1);

  /**
   * Where logins are expensive, the regular clients of a pool log in one by one before its schedule
   * begins, for this long at most. Otherwise the first operations would call in every extra client,
   * and all those logins together could take longer than any client waits.
   */
  private static final Duration FIRST_LOGINS_LIMIT = Duration.ofSeconds(2);

  private static final int ONE_SESSION = Integer.MAX_VALUE;
  private static final double BESIDE_PER_SECOND = 10;
  private final World world;
  private final Recorder recorder;
  private final Sessions sessions;
  private final WorkloadPlan plan;
  private final OperationLog log;
  private final TaskGroup group;
  private final AtomicInteger sessionNumbers = new AtomicInteger();
  private final List<OpenLoop> loops = new ArrayList<>();
  private final List<Task> loopTasks = new ArrayList<>();
  private final List<LongSessionClient> longSessions = new ArrayList<>();
  private final List<Runnable> beforeRecovery = new CopyOnWriteArrayList<>();
  private final ClientRoster writers;
  private final Optional<IdleClients> idle;
  private final Optional<SlotConsumer> consumer;

  public Workload(World world, Recorder recorder, Sessions sessions, WorkloadPlan plan) {
    this.world = world;
    this.recorder = recorder;
    this.sessions = sessions;
    this.plan = plan;
    this.log = new OperationLog(recorder);
    this.group = world.group("workload");
    this.writers = new ClientRoster("w", Math.max(1, clients(plan.writers(), SHARED_WRITERS)));
    this.idle = plan.idle().map(_ -> new IdleClients(world, recorder, sessions, plan));
    this.consumer = plan.consumer().map(each -> new SlotConsumer(world, recorder, sessions, each));
  }

  /** Starts the consumer of a logical slot, if the plan has one. */
  public void startConsumer() {
    consumer.ifPresent(each -> group.spawn("consumer", each::run));
  }

  /** Whether there is no consumer that has yet to read its slot. */
  public boolean isConsumerReady() {
    return consumer.map(SlotConsumer::hasRead).orElse(true);
  }

  /** Starts the idle clients, if the plan has any; their logins take a while. */
  public void startIdleClients() {
    idle.ifPresent(clients -> clients.start(group));
  }

  /** How many idle clients have been served since an instant, and have not failed after that. */
  public int idleClientsServedSince(long sinceNs) {
    return idle.map(clients -> clients.servedSince(sinceNs)).orElse(0);
  }

  /** Starts every client. The plan may ask for a client beside each of {@code nodes}. */
  public void start(List<NodeName> nodes) {
    if (plan.writesPerSecond() > 0) {
      var extra =
          sessions.areShared() ? SPARE : ExtraClients.at(plan.writesPerSecond(), SPREAD_WRITERS);
      var pool =
          pool(PRIMARY, writers, clients(plan.writers(), SHARED_WRITERS), extra, ONE_SESSION);
      loop("writes", plan.writesPerSecond(), 0, pool, PRIMARY, Workload::append);
    }
    if (plan.readsPerSecond() > 0) {
      var readers = new ClientRoster("reader", plan.readers());
      var extra =
          sessions.areShared()
              ? ExtraClients.NONE
              : ExtraClients.at(plan.readsPerSecond(), SPREAD_READERS);
      var pool =
          pool(
              REPLICAS, readers, clients(plan.readers(), SHARED_READERS), extra, READS_PER_SESSION);
      loop("reads", plan.readsPerSecond(), 1 / 3.0, pool, REPLICAS, this::readLatest);
    }
    if (plan.registersPerSecond() > 0) {
      var clients = new ClientRoster("register-client", registerClients());
      // No extra clients: every operation with an unknown outcome doubles the work of the
      // linearizability check.
      var pool = pool(PRIMARY, clients, registerClients(), ExtraClients.NONE, ONE_SESSION);
      var source = new Registers(plan.registers(), world.random("registers"));
      loop("registers", plan.registersPerSecond(), 2 / 3.0, pool, PRIMARY, source);
    }
    if (plan.besideNodes()) {
      for (NodeName node : nodes) {
        var beside = new ClientRoster("beside-" + node + "-", 1);
        var entry = new Entry.Beside(node);
        var pool =
            pool(entry, beside, 1, sessions.areShared() ? ExtraClients.NONE : BESIDE, ONE_SESSION);
        loop("beside " + node, BESIDE_PER_SECOND, 0.5, pool, entry, Workload::append);
      }
    }
    for (int i = 0; i < plan.longSessions(); i++) {
      var phase = Duration.ofSeconds(1).multipliedBy(i).dividedBy(plan.longSessions());
      String name = "long" + (i + 1);
      var session =
          new LongSessionClient(world, recorder, sessions, log, name, plan.statementLimit(), phase);
      longSessions.add(session);
      group.spawn(name, session::run);
    }
  }

  /**
   * Tells the clients that an outage may end soon, so that they try as often as at its start and do
   * not lengthen it. May be called from any thread.
   */
  public void expectRecovery() {
    beforeRecovery.forEach(Runnable::run);
  }

  /** Every writer appends its next number. */
  private static DueOperation append(long dueNs) {
    return new DueOperation(
        dueNs,
        APPEND,
        writer -> Request.write(APPEND, writer.name(), writer.nextNumber()),
        SessionCalls::append);
  }

  /**
   * Each reader reads the latest number of one regular writer, always at the same index, so that a
   * read older than an earlier one is detected. Every other read asks for an earlier identity of a
   * writer, because the oldest write that a replica lacks may belong to one.
   */
  private DueOperation readLatest(long dueNs) {
    return new DueOperation(
        dueNs,
        READ_LATEST,
        reader -> Request.of(READ_LATEST, writers.toRead(reader.number(), reader.nextNumber())),
        SessionCalls::readLatest);
  }

  /** Two for each register and one more, so that operations on a register overlap. */
  private int registerClients() {
    return clients(2 * plan.registers() + 1, SHARED_WRITERS);
  }

  private int clients(int wanted, int mostIfShared) {
    return sessions.areShared() ? Math.min(wanted, mostIfShared) : wanted;
  }

  /**
   * Stops the schedule. Pending operations may end within the statement limit; the others are
   * recorded as indefinite.
   */
  public void stop() {
    stop(_ -> {});
  }

  /**
   * The same with time for the consumer of a slot.
   *
   * @param awaitConsumer may wait for the condition that the consumer has read all changes
   */
  public void stop(Consumer<BooleanSupplier> awaitConsumer) {
    idle.ifPresent(IdleClients::stop);
    loops.forEach(OpenLoop::stop);
    longSessions.forEach(LongSessionClient::endOfRun);
    Moment deadline =
        world
            .monotonic()
            .plus(plan.queueLimit())
            .plus(plan.statementLimit())
            .plus(Duration.ofSeconds(1));
    for (Task task : loopTasks) {
      task.join(deadline.since(world.monotonic()));
    }
    while (!log.isQuiet() && world.monotonic().isBefore(deadline)) {
      world.sleep(Duration.ofMillis(10));
    }
    log.endAll();
    long endNs = recorder.nowNs();
    try {
      consumer.ifPresent(each -> awaitConsumer.accept(() -> each.isIdleSince(endNs)));
    } finally {
      consumer.ifPresent(SlotConsumer::stop);
      group.kill();
    }
  }

  /** The writers that sent an append, sorted; their rows are collected for the checks. */
  public List<String> writers() {
    return log.writers();
  }

  private ClientPool pool(
      Entry entry,
      ClientRoster roster,
      int regulars,
      ExtraClients extra,
      int operationsPerSession) {
    var created = new AtomicInteger();
    List<Client> all = new CopyOnWriteArrayList<>();
    boolean allAtOnce = plan.reconnect() == WorkloadPlan.Reconnect.ALL_AT_ONCE;
    var logins =
        new LoginQueue(world, sessions, allAtOnce ? () -> reconnect(entry, all) : () -> {});
    boolean scarce = sessions.areScarce();
    Moment endOfFirstLogins = world.monotonic().plus(FIRST_LOGINS_LIMIT);
    var pool =
        new ClientPool(
            recorder,
            regulars,
            extra,
            plan.statementLimit(),
            scarce,
            onIdle -> {
              int index = created.getAndIncrement();
              Mailbox<Client.Command> inbox = world.mailbox();
              var names =
                  new Client.Names(
                      roster.identitiesOf(index), () -> "s" + sessionNumbers.incrementAndGet());
              var client =
                  new Client(
                      logins.ofClient(index),
                      entry,
                      plan.statementLimit(),
                      log,
                      names,
                      staggered(operationsPerSession, index, regulars),
                      inbox,
                      onIdle);
              all.add(client);
              boolean isRegular = index < regulars;
              if (sessions.areLoginsExpensive()
                  && isRegular
                  && world.monotonic().isBefore(endOfFirstLogins)) {
                client.connect();
              }
              Optional<Duration> idleLimit =
                  Optional.of(EXTRA_IDLE_LIMIT).filter(_ -> scarce && !isRegular);
              // A virtual thread is woken through several others, which more than doubles the CPU
              // time.
              group.spawnDedicated(
                  entry.path() + " client " + (index + 1), () -> client.run(idleLimit));
              return client;
            });
    beforeRecovery.add(() -> {
      if (logins.endSilence()) {
        pool.hurry();
      }
    });
    return pool;
  }

  private void reconnect(Entry entry, List<Client> clients) {
    recorder.record(
        new Event.Note(
            recorder.nowNs(),
            "%d clients of %s reconnect at the same time".formatted(clients.size(), entry.path())));
    clients.forEach(Client::reconnect);
  }

  /**
   * Adds up to half as many operations, so that clients that start together do not reconnect
   * together.
   */
  private static int staggered(int operations, int index, int clients) {
    return operations == ONE_SESSION
        ? operations
        : operations + operations / 2 * (index % clients) / clients;
  }

  private void loop(
      String name,
      double perSecond,
      double phase,
      ClientPool pool,
      Entry entry,
      OperationStream.Source source) {
    var stream =
        new OperationStream(
            pool,
            log,
            entry.path(),
            source,
            sessions.areShared() ? SHARED_START_UP : Duration.ZERO,
            plan.queueLimit());
    var loop = new OpenLoop(world, recorder, perSecond, phase, stream);
    loops.add(loop);
    loopTasks.add(group.spawnDedicated(name, loop::run));
  }
}
