package dev.ordeal.checks;

import dev.ordeal.analysis.FaultSpan;
import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Phase;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Holds if the cluster is never without a primary for longer than {@code within} while it could
 * elect one, whether or not faults are in force. The time starts anew whenever a fault or an
 * operation begins or ends.
 *
 * <p>An election is possible if the store has a leader, the cluster is neither in maintenance mode
 * nor a standby cluster, and the nodes that reach the store are free of faults and reach each
 * other. One of them must be allowed to lead by its tags, the failsafe list and {@code
 * check_timeline}, and its WAL must not have diverged. With asynchronous replication, it must be
 * within the lag limit. With synchronous replication, it must have every acknowledged write, and
 * the nodes must be able to prove that in one of these ways:
 *
 * <ul>
 *   <li>{@code sync} names it as the leader.
 *   <li>{@code sync} lists it, and more than {@code quorum} of the listed standbys take part. It
 *       then suffices that one of these has the writes, if it can stream them from there.
 *   <li>All nodes take part; in strict mode, all but the leader of a {@code sync} without standbys.
 * </ul>
 *
 * <p>The cluster may wait for all nodes if keys were deleted, overwritten or restored and no leader
 * has had time to repair them. It may wait for a primary that can have missed the end of
 * maintenance mode, since nothing fences that one.
 *
 * <p>Inconclusive if these facts were not sampled throughout the steps and the settling.
 */
public record LeaderWhenPossible(Duration within) implements Check {
  public static final String PROMISE = "leader-when-possible";

  /** The time between two samples. */
  public static final Duration INTERVAL = Duration.ofSeconds(1);

  public LeaderWhenPossible {
    PromiseBounds.positive(PROMISE, within);
  }

  @Override
  public String promise() {
    return PROMISE;
  }

  @Override
  public String bound() {
    return "within " + DurationText.of(within);
  }

  /** A period without a primary, at the end of which {@code candidate} could have led. */
  private record Vacancy(long fromNs, long toNs, ElectableNodes.Candidate candidate) {
    long lengthNs() {
      return toNs - fromNs;
    }
  }

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    List<Event.ElectionSample> samples = run.evidence().of(Event.ElectionSample.class).toList();
    needSamples(run, samples, findings);
    List<Vacancy> vacancies = vacancies(run, samples);
    for (Vacancy vacancy : vacancies) {
      if (vacancy.lengthNs() > within.toNanos()) {
        findings.violation(
            "No primary ran %s, although %s could have led: %s"
                .formatted(
                    CheckText.from(vacancy.fromNs(), vacancy.toNs()),
                    vacancy.candidate().node(),
                    vacancy.candidate().reason()),
            List.of(vacancy.candidate().node()),
            vacancy.fromNs(),
            vacancy.toNs());
      }
    }
    long longest = vacancies.stream().mapToLong(Vacancy::lengthNs).max().orElse(0);
    findings.harmSeconds("longest wait for a possible leader", longest);
    return findings.verdict(
        "No primary was missing for more than %s while an election was possible"
            .formatted(DurationText.seconds(longest)));
  }

  private static List<Vacancy> vacancies(Run run, List<Event.ElectionSample> samples) {
    var electorate = new ElectableNodes(run);
    List<Vacancy> vacancies = new ArrayList<>();
    boolean wasPossible = false;
    for (Event.ElectionSample sample : samples) {
      Optional<ElectableNodes.Candidate> candidate = electorate.candidateAt(sample);
      if (candidate.isPresent()) {
        boolean continues = wasPossible && isCalm(run, vacancies.getLast().toNs(), sample.atNs());
        long fromNs = continues ? vacancies.removeLast().fromNs() : sample.atNs();
        vacancies.add(new Vacancy(fromNs, sample.atNs(), candidate.get()));
      }
      wasPossible = candidate.isPresent();
    }
    return vacancies;
  }

  private static boolean isCalm(Run run, long fromNs, long toNs) {
    return !isGap(fromNs, toNs)
        && run.faults().stream()
            .flatMap(LeaderWhenPossible::changes)
            .noneMatch(atNs -> fromNs <= atNs && atNs <= toNs);
  }

  private static Stream<Long> changes(FaultSpan fault) {
    return Stream.concat(Stream.of(fault.startNs()), fault.healedNs().stream());
  }

  private static boolean isGap(long fromNs, long toNs) {
    return toNs - fromNs > 2 * INTERVAL.toNanos();
  }

  private static void needSamples(Run run, List<Event.ElectionSample> samples, Findings findings) {
    long lastNs = run.startOf(Phase.FAULTS).orElse(0L);
    for (long atNs :
        Stream.concat(samples.stream().map(Event::atNs), Stream.of(run.settledNs())).toList()) {
      if (isGap(lastNs, atNs)) {
        findings.gap("Whether an election was possible is unknown " + CheckText.from(lastNs, atNs));
      }
      lastNs = Math.max(lastNs, atNs);
    }
  }
}
