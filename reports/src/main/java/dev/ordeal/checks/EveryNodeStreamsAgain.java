package dev.ordeal.checks;

import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.evidence.Phase;
import dev.ordeal.evidence.Reach;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.Role;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Holds if within {@code within} after the last fault was healed, every replica streams on the
 * leader's timeline and lags by at most one second, and stays so until the run has settled. The
 * figures also give the time from the first fault. A standby that the start found to restore WAL
 * from an archive need not stream, but must replay past the leader's position at the healing.
 *
 * <p>Inconclusive if no fault was applied or healed, if one could not be healed, if no node held
 * the leader key at the end, if the server sensor had no sample of a node for longer than 1 s or
 * did not record whether it streams, if a node is late only by samples that timed out or are
 * missing, if a standby did not get that far from the archive, or if the run ended before the time
 * was up.
 */
public record EveryNodeStreamsAgain(Duration within) implements Check {
  public EveryNodeStreamsAgain {
    PromiseBounds.positive("every-node-streams-again", within);
  }

  @Override
  public String bound() {
    return "within " + DurationText.of(within);
  }

  private static final Duration MAXIMUM_LAG = Duration.ofSeconds(1);

  @Override
  public Verdict judge(Run run) {
    Evidence evidence = run.evidence();
    var findings = new Findings(this, run);
    findings.needFault();
    if (run.unhealedNs().isPresent()) {
      return findings.verdict("");
    }
    Optional<Long> healed = run.lastHealNs().or(() -> run.startOf(Phase.HEAL));
    Optional<String> leader = run.leaders().last();
    if (healed.isEmpty() || leader.isEmpty()) {
      findings.gap(
          healed.isEmpty()
              ? "No fault was healed"
              : "No node held the leader key at the end of the run");
      return findings.verdict("");
    }
    long from = healed.get();
    long to = run.settledNs();
    findings.needWatch(from, to);
    if (!run.silences().isWatched(from, to)) {
      // The last leader seen may have been replaced.
      return findings.verdict("");
    }
    var leaderSamples = run.serverSamples(leader.get(), from, to);
    Optional<Integer> timeline = timeline(leaderSamples);
    findings.needSensor(Sensor.SERVER, leader.get(), from, to);
    if (timeline.isEmpty()) {
      findings.gap(
          "The timeline of " + leader.get() + " is unknown after the last fault was healed");
    }
    long slowest = from;
    List<String> restoring = new ArrayList<>();
    for (String node : evidence.run().nodes()) {
      if (node.equals(leader.get()) || timeline.isEmpty()) {
        continue;
      }
      var samples = run.serverSamples(node, from, to);
      if (evidence.hasNoted(new NotedFact.ArchiveFed(node))
          && samples.stream().noneMatch(sample -> sample.streaming().orElse(false))) {
        restoring.add(node);
        Optional<Long> replayed =
            positionAt(run, leader.get(), timeline.get(), from)
                .flatMap(goal -> replayedPast(goal, timeline.get(), samples))
                .filter(at -> at - from <= within.toNanos());
        if (replayed.isEmpty()) {
          findings.gap(
              "%s was not seen to replay the WAL of %s from the archive within %s after the last fault was healed"
                  .formatted(node, leader.get(), DurationText.of(within)));
        }
        slowest = Math.max(slowest, replayed.orElse(to));
      } else {
        findings.needSensor(Sensor.SERVER, node, from, to);
        var comparison = new LeaderComparison(leaderSamples, timeline.get());
        slowest = Math.max(slowest, judgeNode(node, samples, comparison, from, to, findings));
      }
    }
    findings.harmSeconds("recovery from heal", slowest - from);
    long fault = run.firstFaultNs().orElse(from);
    findings.harmSeconds("recovery from fault", slowest - fault);
    return findings.verdict(
        "Every replica was streaming from %s again %s after the last fault was healed"
                .formatted(leader.get(), DurationText.of(slowest - from))
            + (restoring.isEmpty()
                ? ""
                : ", except "
                    + String.join(" and ", restoring)
                    + ", which had caught up from the archive"));
  }

  /**
   * The last position of the primary up to {@code ns}, or its first one if it was promoted later.
   */
  private static Optional<Lsn> positionAt(Run run, String leader, int timeline, long ns) {
    return run.serverSamples(leader, 0, run.settledNs()).stream()
        .filter(sample -> sample.role().equals(Optional.of(Role.PRIMARY.name())))
        .filter(sample -> sample.timeline().equals(Optional.of(timeline)))
        .reduce((earlier, later) -> later.atNs() <= ns ? later : earlier)
        .flatMap(LeaderComparison::position);
  }

  /**
   * When a standby was first seen beyond {@code goal}. One that has diverged may be there already,
   * so it must also be on the timeline, or have advanced.
   */
  private static Optional<Long> replayedPast(
      Lsn goal, int timeline, List<Event.ServerSample> samples) {
    Optional<String> first = samples.stream().flatMap(s -> s.lsn().stream()).findFirst();
    return samples.stream()
        .filter(s -> s.role().equals(Optional.of(Role.REPLICA.name())))
        .filter(s -> s.timeline().equals(Optional.of(timeline)) || !s.lsn().equals(first))
        .filter(s -> LeaderComparison.position(s).filter(at -> at.compareTo(goal) > 0).isPresent())
        .map(Event.ServerSample::atNs)
        .findFirst();
  }

  private static Optional<Integer> timeline(List<Event.ServerSample> samples) {
    return samples.stream().flatMap(s -> s.timeline().stream()).reduce((first, last) -> last);
  }

  /** The instant from which the node streamed without interruption; {@code to} if it did not. */
  private long judgeNode(
      String node,
      List<Event.ServerSample> samples,
      LeaderComparison comparison,
      long from,
      long to,
      Findings findings) {
    if (!samples.isEmpty()
        && samples.stream().allMatch(s -> s.role().isPresent() && s.streaming().isEmpty())) {
      findings.gap("The evidence does not record whether " + node + " was streaming");
      return from;
    }
    long since = from;
    boolean streams = false;
    long lastSeenBehind = from;
    boolean timedOutSince = false;
    for (var sample : samples) {
      boolean now = comparison.follows(sample);
      if (now && !streams) {
        since = sample.atNs();
      }
      streams = now;
      if (sample.reach() == Reach.SILENT) {
        timedOutSince = true;
      } else if (!now) {
        lastSeenBehind = sample.atNs();
        timedOutSince = false;
      }
    }
    long until = streams ? since : to;
    int timeline = comparison.timeline;
    boolean isObserved = !timedOutSince && until - lastSeenBehind <= Findings.MAX_SILENCE_NS;
    long provenLate = isObserved ? until : lastSeenBehind;
    if (provenLate - from > within.toNanos()) {
      findings.tooSlow(streams ? provenLate - from : Long.MAX_VALUE, within);
      String sentence =
          streams
              ? "%s resumed streaming on timeline %d only %s after the last fault was healed at %s"
                  .formatted(
                      node, timeline, DurationText.of(until - from), DurationText.seconds(from))
              : "%s was still not streaming on timeline %d at %s, %s after the last fault was healed"
                  .formatted(
                      node, timeline, DurationText.seconds(to), DurationText.of(until - from));
      findings.violation(sentence, List.of(node), from, until);
    } else if (until - from > within.toNanos()) {
      findings.gap(
          "It is unknown whether %s was streaming %s, because samples of its server are missing"
              .formatted(node, CheckText.from(lastSeenBehind, until)));
    } else if (!streams) {
      findings.gap(
          node
              + " was not streaming yet when the observation ended at "
              + DurationText.seconds(to));
    }
    return until;
  }

  /** Compares the samples of one node, in their order, with those of the leader. */
  private static final class LeaderComparison {
    private final List<Event.ServerSample> leaderSamples;
    private final int timeline;
    private int next;
    private Optional<Lsn> written = Optional.empty();
    private Optional<Lsn> replayedBefore = Optional.empty();
    private boolean hasAdvanced;

    LeaderComparison(List<Event.ServerSample> leaderSamples, int timeline) {
      this.leaderSamples = leaderSamples;
      this.timeline = timeline;
    }

    boolean follows(Event.ServerSample sample) {
      long before = sample.sentNs() - MAXIMUM_LAG.toNanos();
      while (next < leaderSamples.size() && leaderSamples.get(next).atNs() <= before) {
        written = position(leaderSamples.get(next)).or(() -> written);
        next++;
      }
      Optional<Lsn> replayed = position(sample);
      boolean streams = sample.streaming().orElse(false);
      boolean advances =
          replayed.flatMap(now -> replayedBefore.filter(was -> was.compareTo(now) < 0)).isPresent();
      hasAdvanced =
          sample.reach() == Reach.SILENT ? hasAdvanced : streams && (hasAdvanced || advances);
      boolean isOnTimeline =
          sample.timeline().isPresent()
              ? sample.timeline().get() == timeline
              : replayed.filter(this::canBeOfLeader).isPresent();
      replayedBefore = replayed.or(() -> replayedBefore);
      return sample.role().equals(Optional.of(Role.REPLICA.name()))
          && isOnTimeline
          && streams
          && replayed.filter(this::hasCaughtUp).isPresent();
    }

    /**
     * A streaming standby hides its timeline from a user without privileges. One that has diverged
     * stays at one position: either beyond the leader's last, or soon behind the leader.
     */
    private boolean canBeOfLeader(Lsn replayed) {
      return hasAdvanced
          || leaderSamples.reversed().stream()
              .flatMap(sample -> position(sample).stream())
              .findFirst()
              .filter(last -> replayed.compareTo(last) <= 0)
              .isPresent();
    }

    private boolean hasCaughtUp(Lsn replayed) {
      return written.filter(lsn -> lsn.compareTo(replayed) > 0).isEmpty();
    }

    private static Optional<Lsn> position(Event.ServerSample sample) {
      return sample.lsn().map(Lsn::parse);
    }
  }
}
