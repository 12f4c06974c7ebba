package dev.ordeal.checks;

import dev.ordeal.analysis.Leaders;
import dev.ordeal.analysis.Readings;
import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.Span;
import dev.ordeal.analysis.WriteSpan;
import dev.ordeal.evidence.Event.AgentSample;
import dev.ordeal.evidence.Event.ClientOperation;
import dev.ordeal.evidence.LeaderSource;
import dev.ordeal.evidence.Views;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Decides from a run's evidence whether the node that acknowledged a write was the leader. */
@FunctionalInterface
interface LeaderOfWrites {
  long USUAL_WATCH_DELAY_NS = 100_000_000;
  long LONGEST_WATCH_DELAY_NS = 1_000_000_000;
  long LONGEST_BUSY_NS = 5_000_000_000L;
  int LEADER_STATUS = 200;

  enum Answer {
    YES,
    NO,
    UNKNOWN
  }

  Answer wasLeader(String node, ClientOperation write);

  static LeaderOfWrites of(Run run) {
    return switch (LeaderSource.of(run.evidence())) {
      case STORE -> {
        Leaders leaders = run.leaders().withFailsafe(run.evidence());
        yield (node, write) -> byKey(leaders, node, write);
      }
      case AGENTS -> byAgents(run);
      case SERVERS -> byTimelines(run);
    };
  }

  private static Answer byKey(Leaders leaders, String node, ClientOperation write) {
    long from = write.sentNs() - USUAL_WATCH_DELAY_NS;
    long to = write.atNs() + USUAL_WATCH_DELAY_NS;
    if (leaders.held(node, from, to)) {
      return Answer.YES;
    }
    return leaders.mayHaveHeld(node, from, to, LONGEST_WATCH_DELAY_NS) ? Answer.UNKNOWN : Answer.NO;
  }

  /**
   * Yes if its agent said so in the last answer before the write or the first after it, and no
   * other agent said so too; no if it denied it in both, or if another agent claimed it in both. An
   * uncontested claim counts for up to 5 s, since a busy agent misses samples.
   */
  private static LeaderOfWrites byAgents(Run run) {
    var claims =
        new Readings<>(
            Views.filter(
                run.evidence().list(AgentSample.class),
                sample -> sample.primaryStatus().isPresent()),
            AgentSample::node,
            AgentSample::atNs);
    return (node, write) -> {
      Around near = Around.of(claims, node, write, Findings.MAX_SILENCE_NS);
      if (near.hasClaim()) {
        boolean isContested =
            claims.targets().stream()
                .filter(rival -> !rival.equals(node))
                .map(rival -> Around.of(claims, rival, write, Findings.MAX_SILENCE_NS))
                .anyMatch(near::claimsWith);
        return isContested ? Answer.UNKNOWN : Answer.YES;
      }
      List<Around> all =
          claims.targets().stream()
              .map(each -> Around.of(claims, each, write, Findings.MAX_SILENCE_NS))
              .toList();
      if (near.areBoth(false) || all.stream().anyMatch(each -> each.areBoth(true))) {
        return Answer.NO;
      }
      return all.stream().noneMatch(Around::hasClaim)
              && Around.of(claims, node, write, LONGEST_BUSY_NS).hasClaim()
          ? Answer.YES
          : Answer.UNKNOWN;
    };
  }

  /** The claims of an agent next to a write; empty if there was none for too long. */
  record Around(Optional<Boolean> before, Optional<Boolean> after) {
    static Around of(
        Readings<AgentSample> claims, String node, ClientOperation write, long withinNs) {
      return new Around(
          near(claims.upTo(node, write.atNs()), write.sentNs(), withinNs),
          near(claims.after(node, write.atNs()), write.atNs(), withinNs));
    }

    private static Optional<Boolean> near(Optional<AgentSample> claim, long ns, long withinNs) {
      return claim
          .filter(each -> Math.abs(each.atNs() - ns) <= withinNs)
          .flatMap(AgentSample::primaryStatus)
          .map(status -> status == LEADER_STATUS);
    }

    boolean hasClaim() {
      return before.orElse(false) || after.orElse(false);
    }

    /** Whether both agents claimed to lead on the same side of the write. */
    boolean claimsWith(Around other) {
      return (before.orElse(false) && other.before.orElse(false))
          || (after.orElse(false) && other.after.orElse(false));
    }

    boolean areBoth(boolean claim) {
      return before.equals(Optional.of(claim)) && after.equals(Optional.of(claim));
    }
  }

  /**
   * No if a higher timeline had a commit before the write was sent. Unknown while another node
   * committed on a timeline of the same number, as two standbys do that were both promoted.
   */
  private static LeaderOfWrites byTimelines(Run run) {
    TreeMap<Integer, Map<String, Span>> writers = new TreeMap<>();
    for (WriteSpan.Commit commit : run.commits()) {
      commit
          .timeline()
          .ifPresent(on ->
              writers
                  .computeIfAbsent(on, _ -> new TreeMap<>())
                  .merge(
                      commit.node(),
                      new Span(commit.node(), commit.atNs(), commit.atNs()),
                      (first, last) -> new Span(first.node(), first.fromNs(), last.toNs())));
    }
    return (node, write) -> {
      if (write.timeline().isEmpty()) {
        return Answer.UNKNOWN;
      }
      int timeline = write.timeline().get();
      if (writers.tailMap(timeline, false).values().stream()
          .flatMap(higher -> higher.values().stream())
          .anyMatch(writer -> writer.fromNs() < write.sentNs())) {
        return Answer.NO;
      }
      return writers.getOrDefault(timeline, Map.of()).values().stream()
              .anyMatch(rival ->
                  !rival.node().equals(node) && rival.overlaps(write.sentNs(), write.atNs()))
          ? Answer.UNKNOWN
          : Answer.YES;
    };
  }
}
