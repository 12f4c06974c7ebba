package dev.ordeal.engine;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.evidence.SecretMask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Hides the secrets of environment and scenario; all events and logs of a run pass through it. */
final class Masking {
  private final Environment environment;
  private final List<String> ofScenario;

  /** The parts of the run in which a secret remains. */
  private final Set<String> remaining = new ConcurrentSkipListSet<>();

  Masking(Environment environment, List<String> ofScenario) {
    this.environment = environment;
    this.ofScenario = ofScenario;
  }

  /** The environment learns its secrets while it starts. */
  private SecretMask mask() {
    return new SecretMask(
        Stream.concat(environment.secrets().stream(), ofScenario.stream()).toList());
  }

  String of(String text) {
    if (text.isEmpty()) {
      return text;
    }
    SecretMask mask = mask();
    String masked = mask.apply(text);
    if (mask.remainsIn(masked)) {
      remaining.add("the events");
    }
    return masked;
  }

  /** Masks only the free text, so that a secret that is an ordinary word hides no fact. */
  private NotedFact of(NotedFact fact) {
    return switch (fact) {
      case NotedFact.NotTested f -> new NotedFact.NotTested(of(f.part()));
      case NotedFact.NotObservable f -> new NotedFact.NotObservable(f.fact(), of(f.reason()));
      case NotedFact.NotModeled f -> new NotedFact.NotModeled(f.component(), of(f.setting()));
      case NotedFact.StepSkipped f -> new NotedFact.StepSkipped(of(f.step()), of(f.reason()));
      case NotedFact.ReadBackFailed f -> new NotedFact.ReadBackFailed(of(f.reason()));
      case NotedFact.ArchiveFed _,
          NotedFact.WritesDoNotPass _,
          NotedFact.CommandsUndone _,
          NotedFact.LongQueriesEnded _,
          NotedFact.SecretUnmasked _ ->
          fact;
    };
  }

  /** A failure may quote a log, and its message reaches results and certificates. */
  RuntimeException of(RuntimeException failure) {
    String message = of(EvidenceText.of(failure));
    if (message.equals(EvidenceText.of(failure))) {
      return failure;
    }
    return failure instanceof UnsupportedProject
        ? new UnsupportedProject(message)
        : new EnvironmentFailed(message);
  }

  /** A recorder that passes masked events to {@code next}. */
  Recorder before(Recorder next) {
    return new Recorder() {
      @Override
      public void record(Event event) {
        Event masked = of(event);
        if (event instanceof Event.RunEnded && !remaining.isEmpty()) {
          next.record(
              new Event.Note(event.atNs(), new NotedFact.SecretUnmasked(List.copyOf(remaining))));
        }
        next.record(masked);
      }

      @Override
      public long nowNs() {
        return next.nowNs();
      }
    };
  }

  /** Without a default, so that a new kind of event has to state whether it has free text. */
  private Event of(Event event) {
    return switch (event) {
      case Event.StepStarted e ->
          new Event.StepStarted(e.atNs(), e.index(), of(e.text()), e.verb());
      case Event.StepEnded e -> e.with(of(e.words()), e.nodes());
      case Event.FaultMarked e -> e.with(of(e.words()), e.reason());
      case Event.ConnectionTest e -> e.with(of(e.words()), e.beyondLimit());
      case Event.ApplicationCall e ->
          new Event.ApplicationCall(e.atNs(), e.number(), e.scheduledNs(), e.error().map(this::of));
      case Event.CommandEnded e ->
          new Event.CommandEnded(
              e.atNs(), e.startedNs(), e.member(), of(e.command()), e.status(), of(e.output()));
      case Event.IntegrityChecked e ->
          new Event.IntegrityChecked(e.atNs(), e.subject(), e.node(), e.intact(), of(e.words()));
      case Event.KubernetesChange e ->
          new Event.KubernetesChange(e.atNs(), e.aspect(), e.object(), e.nodes(), of(e.words()));
      case Event.RestoreEnded e ->
          new Event.RestoreEnded(
              e.atNs(),
              e.startedNs(),
              e.point(),
              e.failure().map(this::of),
              e.unknown().map(this::of),
              e.archiveFault().map(this::of),
              e.archiveAgeNs(),
              e.answer().map(this::of),
              e.rows());
      case Event.AlertsRead e -> new Event.AlertsRead(e.atNs(), e.error().map(this::of));
      case Event.AlertChanged e ->
          new Event.AlertChanged(e.atNs(), e.name(), of(e.labels()), e.state());
      case Event.AlertRuleRead e ->
          new Event.AlertRuleRead(
              e.atNs(), e.name(), e.forSeconds(), e.error().map(this::of), e.absentMetrics());
      case Event.SensorStopped e ->
          new Event.SensorStopped(e.atNs(), e.sensor(), e.target(), of(e.reason()));
      case Event.Note e ->
          e.fact()
              .map(fact -> new Event.Note(e.atNs(), of(fact)))
              .orElseGet(() -> new Event.Note(e.atNs(), of(e.words())));
      case Event.RunEnded e -> new Event.RunEnded(e.atNs(), e.completed(), of(e.reason()));
      case Event.PhaseStarted _,
          Event.ServerSample _,
          Event.CommitProbe _,
          Event.AgentSample _,
          Event.FastFailoverSample _,
          Event.FailsafeSample _,
          Event.AddressSample _,
          Event.RecoverySample _,
          Event.ElectionSample _,
          Event.ReplicationChanged _,
          Event.LeaderUnreported _,
          Event.CpuStolen _,
          Event.CpuLoad _,
          Event.LeaderKeyChanged _,
          Event.StoreProbe _,
          Event.ProxySample _,
          Event.ProxySilent _,
          Event.SensorStarted _,
          Event.ClientOperation _,
          Event.SessionOpened _,
          Event.SessionClosed _,
          Event.FinalRows _,
          Event.ProxyProcess _,
          Event.ProxyTotals _,
          Event.ClientAddress _,
          Event.IdleClients _,
          Event.ConsumerState _,
          Event.ConsumerIdle _,
          Event.ChangesReceived _,
          Event.ChangesArrived _,
          Event.BackupTaken _,
          Event.RestorePointSet _,
          Event.ClientInterrupted _,
          Event.ApplicationRows _ ->
          event;
    };
  }

  /**
   * Lets {@code collector} write into a private folder, and keeps masked copies in {@code logs}.
   * The run folder thus has no secret even if Ordeal is killed.
   */
  void collect(Path logs, Consumer<Path> collector) {
    try {
      Path unmasked = Files.createTempDirectory("ordeal-logs-");
      try {
        collector.accept(unmasked);
      } finally {
        move(unmasked, logs);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("could not write the logs to " + logs, e);
    }
  }

  private void move(Path unmasked, Path logs) throws IOException {
    List<Path> files;
    try (Stream<Path> found = Files.list(unmasked)) {
      files = found.toList();
    }
    try {
      for (Path file : files) {
        keep(file, Files.createDirectories(logs).resolve(file.getFileName()));
      }
    } finally {
      for (Path file : files) {
        Files.delete(file);
      }
      Files.delete(unmasked);
    }
  }

  private void keep(Path file, Path copy) throws IOException {
    SecretMask mask = mask();
    mask.copy(file, copy);
    try (Stream<String> lines = Files.lines(copy)) {
      if (lines.anyMatch(mask::remainsIn)) {
        remaining.add("logs/" + copy.getFileName());
      }
    }
  }
}
