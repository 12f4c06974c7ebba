package dev.ordeal.live.discovery;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Measures how long each {@link Obstacle} to the discovery of a cluster has lasted, to decide
 * whether to wait on or give up.
 */
final class ObstacleTimer {
  private final Map<String, Duration> firstSeen = new HashMap<>();

  /**
   * The obstacles of one look, by what follows from them.
   *
   * @param open those to wait for
   * @param refusals fatal ones that have lasted too long
   * @param notes those of the doubts that have lasted too long
   */
  record Outcome(List<Obstacle> open, List<Obstacle> refusals, List<String> notes) {
    boolean isClear() {
      return open.isEmpty() && refusals.isEmpty();
    }

    /** The same if no doubt is worth any more waiting. */
    Outcome withoutDoubts() {
      return new Outcome(
          open.stream().filter(Obstacle::fatal).toList(), refusals, both(notes, notesOf(open)));
    }

    Outcome and(Outcome other) {
      return new Outcome(
          both(open, other.open), both(refusals, other.refusals), both(notes, other.notes));
    }

    private static <T> List<T> both(List<T> first, List<T> second) {
      return Stream.concat(first.stream(), second.stream()).toList();
    }
  }

  /**
   * @param now the time of a monotonic clock
   */
  Outcome judge(List<Obstacle> present, Duration now) {
    firstSeen.keySet().retainAll(present.stream().map(Obstacle::reason).toList());
    present.forEach(each -> firstSeen.putIfAbsent(each.reason(), now));
    List<Obstacle> expired = present.stream().filter(each -> hasExpired(each, now)).toList();
    return new Outcome(
        present.stream().filter(each -> !expired.contains(each)).distinct().toList(),
        expired.stream().filter(Obstacle::fatal).toList(),
        notesOf(expired));
  }

  private static List<String> notesOf(List<Obstacle> obstacles) {
    return obstacles.stream()
        .filter(each -> !each.fatal() && !each.advice().isEmpty())
        .map(Obstacle::advice)
        .distinct()
        .toList();
  }

  private boolean hasExpired(Obstacle obstacle, Duration now) {
    Duration lasted = now.minus(firstSeen.getOrDefault(obstacle.reason(), now));
    return lasted.compareTo(obstacle.patience()) >= 0;
  }
}
