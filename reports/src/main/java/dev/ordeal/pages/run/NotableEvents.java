package dev.ordeal.pages.run;

import dev.ordeal.analysis.FaultMarkText;
import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.TargetText;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.ErrorCodes;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Event.KubernetesChange.Aspect;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.world.DurationText;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Selects the events that the page of a run lists below its timeline; samples count only where they
 * show a change.
 */
final class NotableEvents {
  /** Clients fail by the thousand; their failures are counted in intervals of this length. */
  private static final long INTERVAL_NS = 1_000_000_000;

  private static final int MOST_APPLICATION_ERRORS = 50;

  private NotableEvents() {}

  /**
   * @param lanes the states whose changes are events too
   */
  static void of(Run run, List<Lane> lanes, Consumer<TimelineEntry> moments) {
    for (Event event : run.evidence().events()) {
      moment(event).ifPresent(moments);
    }
    for (Lane lane : lanes) {
      for (List<Stretch> row : lane.rows()) {
        for (Stretch state : row) {
          if (state.kind() != Stretch.Kind.FAULT && state.kind() != Stretch.Kind.LEADER) {
            moments.accept(new TimelineEntry(state.from(), lane.name(), false, state.text()));
          }
        }
      }
    }
    failures(run, moments);
    applicationErrors(run).forEach(moments);
  }

  /** The first call with each error. */
  private static List<TimelineEntry> applicationErrors(Run run) {
    Set<String> seen = new HashSet<>();
    return run.evidence()
        .of(Event.ApplicationCall.class)
        .filter(call ->
            call.error().filter(error -> seen.add(error.replaceAll("\\d+", ""))).isPresent())
        .limit(MOST_APPLICATION_ERRORS)
        .flatMap(
            call -> of(call, "application", "call failed: " + call.error().orElseThrow()).stream())
        .toList();
  }

  private static Optional<TimelineEntry> moment(Event event) {
    return switch (event) {
      case Event.PhaseStarted started -> {
        String phase = started.phase().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        yield of(event, "run", "phase: " + phase);
      }
      case Event.StepStarted step ->
          of(event, "run", "step %d: %s".formatted(step.index() + 1, step.text().strip()));
      case Event.StepEnded step ->
          step.done()
              ? Optional.empty()
              : of(
                  event,
                  "run",
                  "step %d did not complete: %s".formatted(step.index() + 1, step.words()));
      case Event.FaultMarked fault ->
          fault.mark() == FaultMark.ASKED ? Optional.empty() : of(event, "faults", describe(fault));
      case Event.LeaderKeyChanged key ->
          of(
              event,
              "store",
              key.leader()
                  .map(node -> node + " acquired the leader key")
                  .orElse("leader key released or expired"));
      case Event.CommandEnded command ->
          of(
              event,
              command.member(),
              "%s: %s"
                  .formatted(
                      command
                          .status()
                          .map("command ended with status %d"::formatted)
                          .orElse("command did not finish"),
                      command.output().strip()));
      // The other changes are states of lanes.
      case Event.KubernetesChange change
          when change.aspect() == Aspect.EVENT || change.aspect() == Aspect.LEADER ->
          of(event, "kubernetes", change.object() + ": " + change.words());
      case Event.BackupTaken backup ->
          of(
              event,
              backup.node(),
              "backup %s taken in %s"
                  .formatted(backup.label(), DurationText.of(backup.atNs() - backup.startedNs())));
      case Event.RestoreEnded restore ->
          of(
              event,
              "run",
              "restore to %s %s"
                  .formatted(
                      restore.point().orElse("the end of the archive"),
                      restore
                          .failure()
                          .or(restore::unknown)
                          .map("failed: "::concat)
                          .orElse(
                              "took " + DurationText.of(restore.atNs() - restore.startedNs()))));
      case Event.ConsumerState consumer ->
          of(
              event,
              "consumer",
              consumer
                  .error()
                  .map(error -> "read failed: " + ErrorCodes.explained(error))
                  .orElse("reads slot " + consumer.slot()));
      case Event.AlertChanged alert when alert.state() == Event.AlertChanged.State.INACTIVE ->
          of(event, "alerts", "%s{%s} is no longer active".formatted(alert.name(), alert.labels()));
      case Event.Note note -> of(event, "run", note.words());
      case Event.RunEnded ended ->
          of(event, "run", ended.completed() ? "run finished" : "aborted: " + ended.reason());
      default -> Optional.empty();
    };
  }

  private static Optional<TimelineEntry> of(Event event, String source, String text) {
    return Optional.of(new TimelineEntry(Stretch.seconds(event.atNs()), source, false, text));
  }

  private static String describe(Event.FaultMarked fault) {
    String targets = fault.targets().isEmpty() ? "" : " of " + TargetText.brief(fault.targets());
    String details = fault.words().isEmpty() ? "" : ": " + fault.words().strip();
    return fault.fault() + targets + " " + FaultMarkText.of(fault) + details;
  }

  private static void failures(Run run, Consumer<TimelineEntry> moments) {
    Map<Failure, Failures> current = new LinkedHashMap<>();
    for (Event.ClientOperation operation : run.operations()) {
      if (operation.outcome() != ClientOutcome.OK) {
        var what = new Failure(operation.kind(), operation.path(), operation.error());
        Failures last = current.computeIfAbsent(what, _ -> new Failures(operation.atNs(), what));
        if (operation.atNs() - last.sinceNs >= INTERVAL_NS) {
          moments.accept(last.moment());
          last = new Failures(operation.atNs(), what);
          current.put(what, last);
        }
        last.count++;
      }
    }
    current.values().forEach(last -> moments.accept(last.moment()));
  }

  private record Failure(OperationKind kind, String path, Optional<String> error) {
    String text() {
      return "%s via %s failed: %s"
          .formatted(
              kind.name().toLowerCase(Locale.ROOT).replace('_', '-'),
              path,
              error.map(ErrorCodes::explained).orElse("unknown error"));
    }
  }

  /** The same failure of several operations, from the first of them on. */
  private static final class Failures {
    private final long sinceNs;
    private final Failure what;
    private int count;

    Failures(long sinceNs, Failure what) {
      this.sinceNs = sinceNs;
      this.what = what;
    }

    TimelineEntry moment() {
      return new TimelineEntry(
          Stretch.seconds(sinceNs), "clients", false, count + " × " + what.text());
    }
  }
}
