package dev.ordeal.checks;

import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.WriteSpan;
import dev.ordeal.evidence.Event.AgentSample;
import dev.ordeal.evidence.Event.ClientOperation;
import dev.ordeal.evidence.LeaderSource;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Whether the node that acknowledged a write was the leader, by what the run could observe. */
@FunctionalInterface
interface LeaderOfWrites {
  long USUAL_WATCH_DELAY_NS = 100_000_000;
  long LONGEST_WATCH_DELAY_NS = 1_000_000_000;
  int LEADER_STATUS = 200;

  enum Answer {
    YES,
    NO,
    UNKNOWN
  }

  Answer wasLeader(String node, ClientOperation write);

  static LeaderOfWrites of(Run run) {
    return switch (LeaderSource.of(run.evidence())) {
      case STORE -> (node, write) -> byKey(run, node, write);
      case AGENTS -> byAgents(run);
      case SERVERS -> byTimelines(run);
    };
  }

  private static Answer byKey(Run run, String node, ClientOperation write) {
    long from = write.sentNs() - USUAL_WATCH_DELAY_NS;
    long to = write.atNs() + USUAL_WATCH_DELAY_NS;
    if (run.leaders().held(node, from, to)) {
      return Answer.YES;
    }
    return run.leaders().mayHaveHeld(node, from, to, LONGEST_WATCH_DELAY_NS)
        ? Answer.UNKNOWN
        : Answer.NO;
  }

  /**
   * Yes if its agent said so in the last answer before the write or the first after it; no if it
   * denied it in both, or if another agent claimed it in both.
   */
  private static LeaderOfWrites byAgents(Run run) {
    Map<String, TreeMap<Long, Boolean>> claims = new TreeMap<>();
    run.evidence()
        .of(AgentSample.class)
        .forEach(sample ->
            sample
                .primaryStatus()
                .ifPresent(status ->
                    claims
                        .computeIfAbsent(sample.node(), _ -> new TreeMap<>())
                        .put(sample.atNs(), status == LEADER_STATUS)));
    return (node, write) -> {
      Around own = Around.of(claims.getOrDefault(node, new TreeMap<>()), write);
      if (own.before().orElse(false) || own.after().orElse(false)) {
        return Answer.YES;
      }
      boolean isDenied =
          own.areBoth(false)
              || claims.values().stream().anyMatch(each -> Around.of(each, write).areBoth(true));
      return isDenied ? Answer.NO : Answer.UNKNOWN;
    };
  }

  /** The claims of an agent next to a write; empty if there was none for too long. */
  record Around(Optional<Boolean> before, Optional<Boolean> after) {
    static Around of(TreeMap<Long, Boolean> claims, ClientOperation write) {
      return new Around(
          near(Optional.ofNullable(claims.floorEntry(write.atNs())), write.sentNs()),
          near(Optional.ofNullable(claims.higherEntry(write.atNs())), write.atNs()));
    }

    private static Optional<Boolean> near(Optional<Map.Entry<Long, Boolean>> claim, long ns) {
      return claim
          .filter(each -> Math.abs(each.getKey() - ns) <= Findings.MAX_SILENCE_NS)
          .map(Map.Entry::getValue);
    }

    boolean areBoth(boolean claim) {
      return before.equals(Optional.of(claim)) && after.equals(Optional.of(claim));
    }
  }

  /** No if a higher timeline had a commit before the write was sent. */
  private static LeaderOfWrites byTimelines(Run run) {
    TreeMap<Integer, Long> firstCommits = new TreeMap<>();
    for (WriteSpan.Commit commit : run.commits()) {
      commit.timeline().ifPresent(on -> firstCommits.merge(on, commit.atNs(), Math::min));
    }
    return (_, write) ->
        write
            .timeline()
            .map(on ->
                firstCommits.tailMap(on, false).values().stream()
                        .anyMatch(at -> at < write.sentNs())
                    ? Answer.NO
                    : Answer.YES)
            .orElse(Answer.UNKNOWN);
  }
}
