package dev.ordeal.checks;

import dev.ordeal.analysis.FinalLeaderRows;
import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.evidence.Range;
import dev.ordeal.evidence.Views;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Holds if a backup is restored to each of {@code points} after the run, and the restored server is
 * not corrupt and has the right rows. These are the acknowledged appends that the final leader has;
 * for a restore point, those acknowledged before it and none that was sent after it.
 *
 * <p>The recovery point is the age of the oldest missing write: how long before the restore point,
 * or before the last write of the run, it was acknowledged.
 *
 * <p>Inconclusive if the cluster did not settle, the restore could not be made or examined, the
 * final rows are missing, or no write had to be restored.
 *
 * @param points names of restore points, or {@link #LATEST}
 * @param within the bound on the time of each restore
 * @param losing the bound on the recovery point. With it the archive is restored as it is;
 *     otherwise the primary first archives its current segment, and no write may be missing.
 * @param query run on each restored server
 */
public record BackupRestores(
    List<String> points,
    Optional<Duration> within,
    Optional<Duration> losing,
    Optional<Query> query)
    implements Check {
  /** The end of the archive. */
  public static final String LATEST = "latest";

  /** SQL with its expected output. */
  public record Query(String sql, String result) {}

  @Override
  public String bound() {
    return "to "
        + String.join(" and ", points)
        + within.map(most -> ", within " + DurationText.of(most)).orElse("")
        + losing.map(most -> ", losing at most " + DurationText.of(most)).orElse("");
  }

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    List<Measured> all = new ArrayList<>();
    for (String point : points) {
      run.evidence()
          .of(Event.RestoreEnded.class)
          .filter(each -> each.point().orElse(LATEST).equals(point))
          .findFirst()
          .ifPresentOrElse(
              restore -> judge(run, restore, findings).ifPresent(all::add),
              () ->
                  findings.gap(
                      "No restore to `%s` was made; that needs this promise in the scenario, and a cluster that has settled"
                          .formatted(point)));
    }
    if (!all.isEmpty()) {
      findings.harmSeconds(
          "restore time", all.stream().mapToLong(Measured::timeNs).max().orElseThrow());
      findings.harmSeconds(
          "recovery point", all.stream().mapToLong(Measured::ageNs).max().orElseThrow());
      findings.harm(
          "writes missing", all.stream().mapToLong(Measured::missing).max().orElseThrow(), "1");
    }
    return findings.verdict(all.stream().map(Measured::sentence).collect(Collectors.joining(". ")));
  }

  /**
   * Whether the leader changed after the point, and no later write of the former one has survived.
   */
  private static boolean mayBeLost(
      Run run, Event.RestorePointSet point, Optional<FinalLeaderRows> held) {
    return run.leaders().handovers().stream()
        .map(handover -> handover.to().fromNs())
        .filter(changeNs -> changeNs > point.atNs())
        .findFirst()
        .filter(changeNs ->
            run.acknowledgedWrites().stream()
                .noneMatch(o ->
                    o.kind() == OperationKind.APPEND
                        && o.sentNs() > point.atNs()
                        && o.atNs() < changeNs
                        && held.filter(rows -> rows.has(o)).isPresent()))
        .isPresent();
  }

  private record Measured(long timeNs, long ageNs, long missing, String sentence) {}

  private Optional<Measured> judge(Run run, Event.RestoreEnded restore, Findings findings) {
    String subject =
        "The restore to " + restore.point().map("`%s`"::formatted).orElse("the end of the archive");
    String cause = restore.archiveFault().map(". "::concat).orElse("");
    Consumer<String> broken =
        words ->
            findings.violation(
                subject + " " + words, List.of(), restore.startedNs(), restore.atNs());
    Optional<FinalLeaderRows> held = FinalLeaderRows.of(run);
    Optional<Event.RestorePointSet> point =
        run.evidence()
            .of(Event.RestorePointSet.class)
            .filter(each -> restore.point().equals(Optional.of(each.name())))
            .reduce((_, last) -> last);
    if (restore.failure().isPresent()
        && cause.isEmpty()
        && point.filter(set -> mayBeLost(run, set, held)).isPresent()) {
      findings.gap(
          subject
              + " failed, but the next failover may have lost that point: "
              + restore.failure().get());
      return Optional.empty();
    }
    if (restore.failure().isPresent()) {
      broken.accept("failed: " + restore.failure().get() + cause);
      return Optional.empty();
    }
    if (restore.unknown().isPresent() || held.isEmpty()) {
      findings.gap(
          subject
              + " cannot be judged: "
              + restore.unknown().orElse("no node held the leader key at the end"));
      return Optional.empty();
    }
    List<Event.ClientOperation> appends =
        Views.filter(
            run.operations(), o -> o.kind() == OperationKind.APPEND && o.value().isPresent());
    Predicate<Event.ClientOperation> isRestored =
        o ->
            Range.anyContains(
                restore.rows().getOrDefault(o.key(), List.of()), o.value().orElseThrow());
    long beforeNs = point.map(Event.RestorePointSet::startedNs).orElse(Long.MAX_VALUE);
    List<Event.ClientOperation> acknowledged =
        Views.filter(appends, o -> o.outcome() == ClientOutcome.OK && o.atNs() < beforeNs);
    if (!acknowledged.stream().allMatch(held.get()::knows)) {
      findings.gap("Not all rows on " + held.get().leader() + " were read at the end of the run");
    }
    List<Event.ClientOperation> wanted =
        Views.sort(Views.filter(acknowledged, held.get()::has), Event::atNs);
    findings.needAtLeast(1, wanted.size(), "writes had to be restored");
    List<Event.ClientOperation> missing = Views.filter(wanted, isRestored.negate());
    long ageNs =
        missing.isEmpty()
            ? 0
            : point.map(Event.RestorePointSet::startedNs).orElse(wanted.getLast().atNs())
                - missing.getFirst().atNs();
    String content =
        missing.isEmpty()
            ? "has all %d acknowledged writes".formatted(wanted.size())
            : "lacks %d of %d acknowledged writes, from the one at %s on"
                .formatted(
                    missing.size(), wanted.size(), DurationText.seconds(missing.getFirst().atNs()));
    // A restore point is reached exactly or not at all, and a gap in the archive never closes.
    boolean isAllowed =
        point.isEmpty()
            && cause.isEmpty()
            && losing.filter(most -> ageNs <= most.toNanos()).isPresent();
    if (!missing.isEmpty() && !isAllowed) {
      String excess =
          losing
              .filter(_ -> point.isEmpty() && cause.isEmpty())
              .map(most ->
                  ". The recovery point is %s, and the promise allows %s; set `archive_timeout` below that"
                      .formatted(DurationText.of(ageNs), DurationText.of(most)))
              .orElse("");
      broken.accept(content + cause + excess);
    }
    if (isAllowed && !missing.isEmpty() && missing.getFirst().equals(wanted.getFirst())) {
      findings.gap(
          subject
              + " lacks even the first write of the run, so its age is unknown; let the run last"
              + " longer than `losing`");
    }
    // What was archived after the workload would be missing after the loss of all nodes.
    long archiveAgeNs = restore.archiveAgeNs().orElse(0L);
    if (losing.filter(most -> archiveAgeNs > most.toNanos()).isPresent()) {
      findings.gap(
          "The primary had archived nothing for %s when the workload ended, but did before the restore ended"
              .formatted(DurationText.of(archiveAgeNs)));
    }
    long surplus =
        appends.stream()
            .filter(isRestored)
            .filter(o ->
                point
                    .map(set -> o.sentNs() > set.atNs())
                    .orElseGet(() -> held.get().knows(o) && !held.get().has(o)))
            .count();
    if (surplus > 0) {
      broken.accept(
          "has %d writes that %s"
              .formatted(
                  surplus,
                  point.isPresent()
                      ? "were sent after that point"
                      : held.get().leader() + " does not have" + cause));
    }
    long timeNs = restore.atNs() - restore.startedNs();
    within
        .filter(most -> timeNs > most.toNanos())
        .ifPresent(_ -> broken.accept("took " + DurationText.of(timeNs)));
    query.ifPresent(asked -> {
      if (restore.answer().isEmpty()) {
        findings.gap("The query was not run after the restore");
      } else if (!restore.answer().get().equals(asked.result)) {
        broken.accept(
            "answers the query with `%s` instead of `%s`"
                .formatted(restore.answer().get(), asked.result));
      }
    });
    return Optional.of(
        new Measured(
            timeNs,
            Math.max(ageNs, archiveAgeNs),
            missing.size(),
            "%s took %s, and %s".formatted(subject, DurationText.of(timeNs), content)));
  }
}
