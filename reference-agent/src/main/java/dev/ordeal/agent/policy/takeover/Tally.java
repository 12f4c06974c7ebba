package dev.ordeal.agent.policy.takeover;

import dev.ordeal.agent.policy.model.Ballot;
import dev.ordeal.agent.policy.model.SyncState;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Counts a ballot. Any {@code quorum} + 1 voters include one that has confirmed each acknowledged
 * commit, and the remaining standbys are too few to confirm another.
 */
final class Tally {
  private static final Comparator<Map.Entry<String, Ballot.Vote>> BEST_FIRST =
      Comparator.comparing(
              (Map.Entry<String, Ballot.Vote> each) -> each.getValue().position(),
              Comparator.reverseOrder())
          .thenComparingLong(each -> -each.getValue().priority())
          .thenComparing(Map.Entry::getKey);

  private Tally() {}

  /** The voters that can lead without losing a commit, the best first. */
  static List<String> winners(Ballot ballot, SyncState sync) {
    List<Map.Entry<String, Ballot.Vote>> valid =
        ballot.votes().entrySet().stream().filter(each -> sync.isStandby(each.getKey())).toList();
    return valid.stream()
        .filter(candidate -> candidate.getValue().priority() > 0)
        .filter(candidate ->
            valid.stream().filter(voter -> supports(voter.getValue(), candidate.getValue())).count()
                > sync.quorum())
        .sorted(BEST_FIRST)
        .map(Map.Entry::getKey)
        .toList();
  }

  private static boolean supports(Ballot.Vote voter, Ballot.Vote candidate) {
    return voter.timeline() == candidate.timeline()
        && voter.position().compareTo(candidate.position()) <= 0;
  }
}
