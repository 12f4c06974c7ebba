package dev.ordeal.live.kubernetes;

import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.DatabaseUrl;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.RemoteEnvironment;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.evidence.SafetyFact;
import dev.ordeal.evidence.SecretMask;
import dev.ordeal.live.existing.DrillActions;
import dev.ordeal.live.existing.ExistingEnvironment;
import dev.ordeal.live.existing.OwnTables;
import dev.ordeal.live.existing.TableRecord;
import dev.ordeal.live.existing.UndoJournal;
import dev.ordeal.live.sessions.UrlRoute;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.World;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Ordeal's part in its Job. It takes its task from standard input, and writes the events to
 * standard output. If Ordeal outside is lost, it ends the run and removes the tables all the same.
 */
public final class InsideJob implements Recorder, TableRecord {
  /** After the deadline of a fault, the cluster may still have to fail over. */
  private static final Duration RECOVERY = Duration.ofMinutes(3);

  private static final Duration FAREWELL = Duration.ofMinutes(1);

  private final PodEffects effects = new PodEffects();
  private final JobChannel channel;
  private final JobMessage.Start start;
  private final long zeroNs;
  private volatile boolean isAlone;
  private volatile Optional<UndoJournal.Entry> tables = Optional.empty();
  private DatabaseUrl url = new DatabaseUrl(new TreeMap<>());

  /** A scenario that was read. The engine is above this package. */
  public interface ReadScenario {
    EnvironmentPlan plan();

    World world();

    /**
     * Runs it.
     *
     * @param started to be called once the environment has started
     * @param interruptible is told how to interrupt the run, before that begins
     */
    void run(
        Environment environment,
        Recorder recorder,
        Runnable started,
        Consumer<Consumer<String>> interruptible);
  }

  /** Reads the scenario of an order. */
  public interface ScenarioSource {
    /**
     * @param name that of the environment
     */
    ReadScenario read(RemoteEnvironment.Order order, String name) throws IOException;
  }

  private InsideJob(JobChannel channel, JobMessage.Start start) {
    this.channel = channel;
    this.start = start;
    zeroNs = System.nanoTime() - start.nowNs();
  }

  /** Returns when the task is done, and Ordeal has read the result or is gone. */
  public static void serve(InputStream input, OutputStream output, ScenarioSource source)
      throws IOException, InterruptedException {
    try (var channel = new JobChannel(input, output)) {
      JobMessage task = channel.receive(_ -> {});
      while (task instanceof JobMessage.Alive) {
        // What the Job writes before Ordeal has attached is lost, so it only answers.
        channel.send(task);
        task = channel.receive(_ -> {});
      }

      if (task instanceof JobMessage.DropTables(String url, String prefix)) {
        channel.send(
            new JobMessage.Ended(
                Optional.empty(),
                false,
                drop(
                    DatabaseUrl.parse(url),
                    UndoJournal.Entry.ofTables(prefix, url),
                    Duration.ofSeconds(30))));
      } else {
        channel.send(new InsideJob(channel, (JobMessage.Start) task).run(source));
      }
      // An exit before Ordeal has closed the stream could cut it short.
      channel.awaitEnd(FAREWELL);
    }
  }

  private JobMessage.Ended run(ScenarioSource source) {
    Optional<ExistingEnvironment> created = Optional.empty();
    Optional<Exception> failure = Optional.empty();
    try (var releases = Executors.newSingleThreadScheduledExecutor()) {
      ReadScenario scenario = source.read(start.order(), start.name());
      var plan = (KubernetesPlan) scenario.plan().kind();
      var drill = new AskedDrill(channel, plan, start);
      ExistingEnvironment environment = environment(scenario, plan, drill);
      created = Optional.of(environment);
      scenario.run(
          environment,
          this,
          () -> {
            channel.send(
                new JobMessage.Started(environment.versions(), environment.settings().agent()));
            var _ =
                releases.scheduleWithFixedDelay(
                    () -> effects.releaseStandbys(environment.probes(), plan.nodes()),
                    2,
                    2,
                    TimeUnit.SECONDS);
          },
          interrupt ->
              Thread.ofPlatform().daemon().start(() -> listen(environment, drill, interrupt)));
    } catch (IOException | RuntimeException e) {
      failure = Optional.of(e);
    }
    created.ifPresent(ExistingEnvironment::close);
    return new JobMessage.Ended(
        failure.map(e -> Objects.requireNonNullElse(e.getMessage(), e.toString())),
        failure.filter(UnsupportedProject.class::isInstance).isPresent(),
        created.flatMap(ExistingEnvironment::leftover));
  }

  private ExistingEnvironment environment(
      ReadScenario scenario, KubernetesPlan plan, AskedDrill drill) {
    url = plan.writes();
    return ExistingEnvironment.located(
        scenario.plan(),
        scenario.world(),
        new ExistingEnvironment.Location(
            plan.systemIdentifier(),
            plan.reads(),
            start.members(),
            "check the user, the database and the Secret, and any NetworkPolicy"),
        new UrlRoute(url, start.prefix(), System.getenv(), Optional.of(new ClientPorts())),
        this,
        Optional.<DrillActions>of(drill).filter(_ -> !plan.isObserved()));
  }

  private void listen(
      ExistingEnvironment environment, AskedDrill drill, Consumer<String> interrupt) {
    try {
      while (true) {
        switch (channel.receive(_ -> {})) {
          case JobMessage.Moved(var members) ->
              members.forEach((name, member) -> environment.move(new NodeName(name), member));
          case JobMessage.Changed(var aspect, var object, var nodes, var words) ->
              record(
                  new Event.KubernetesChange(
                      nowNs(),
                      aspect,
                      object,
                      nodes,
                      new SecretMask(environment.secrets()).apply(words)));
          case JobMessage.Unobservable(var reason) ->
              record(
                  new Event.Note(
                      nowNs(), new NotedFact.NotObservable(SafetyFact.TWO_PRIMARIES, reason)));
          case JobMessage.Interrupt(var reason) -> interrupt.accept(reason);
          case JobMessage.Reply reply -> drill.answer(reply);
          default -> {}
        }
      }
    } catch (IOException lost) {
      isAlone = true;
    } finally {
      drill.lose();
      interrupt.accept("the connection to Ordeal is lost");
    }
  }

  @Override
  public void record(Event event) {
    if (!isAlone) {
      effects.after(event).ifPresent(fact -> channel.send(new Event.Note(event.atNs(), fact)));
      channel.send(event);
    }
  }

  @Override
  public long nowNs() {
    return System.nanoTime() - zeroNs;
  }

  /** Ordeal outside has them in its journal. */
  @Override
  public void add(UndoJournal.Entry entry, Consumer<String> notes) {
    tables = Optional.of(entry);
  }

  @Override
  public Optional<String> cleanUp() throws IOException {
    return tables.isEmpty()
        ? Optional.empty()
        : drop(
            url, tables.get(), isAlone ? start.deadline().plus(RECOVERY) : Duration.ofSeconds(10));
  }

  /** Tries it until the limit; returns why that has failed. */
  private static Optional<String> drop(DatabaseUrl url, UndoJournal.Entry tables, Duration limit)
      throws IOException {
    var reason = new AtomicReference<String>();
    return Patience.holds(
            limit,
            Duration.ofSeconds(1),
            () -> {
              try {
                OwnTables.drop(url, tables);
                return true;
              } catch (SQLException e) {
                reason.set(OwnTables.reason(e));
                return false;
              }
            })
        ? Optional.empty()
        : Optional.ofNullable(reason.get());
  }
}
