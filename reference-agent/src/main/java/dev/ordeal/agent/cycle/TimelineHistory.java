package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.HistoryLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Computes the key {@code history}. Pure. */
final class TimelineHistory {
  private static final String SKIPPED = "skipped: this timeline was claimed for another promotion";

  private TimelineHistory() {}

  /**
   * @param local lines of the server's history file, oldest first
   * @param timeline the server's timeline; numbers between it and the last local line belong to
   *     other promotions and get lines too, since readers of the key take its last line for the
   *     previous timeline
   * @param known present lines of the key
   * @param most how many lines are kept; 0 for all
   * @param time of the newest, ISO 8601
   */
  static List<HistoryLine> merged(
      List<HistoryLine> local,
      int timeline,
      List<HistoryLine> known,
      int most,
      String time,
      String me) {
    List<HistoryLine> merged = new ArrayList<>();
    for (HistoryLine line : withGaps(local, timeline)) {
      Optional<HistoryLine> before =
          known.stream()
              .filter(each -> each.timeline() == line.timeline() && each.at().equals(line.at()))
              .filter(each -> each.time().isPresent())
              .findFirst();
      merged.add(before.orElse(line));
    }
    if (!merged.isEmpty() && merged.getLast().time().isEmpty()) {
      HistoryLine newest = merged.removeLast();
      merged.add(
          new HistoryLine(
              newest.timeline(), newest.at(), newest.reason(), Optional.of(time), Optional.of(me)));
    }
    return most > 0 && merged.size() > most
        ? merged.subList(merged.size() - most, merged.size())
        : merged;
  }

  private static List<HistoryLine> withGaps(List<HistoryLine> local, int timeline) {
    if (local.isEmpty()) {
      return local;
    }
    List<HistoryLine> lines = new ArrayList<>(local);
    HistoryLine last = local.getLast();
    for (int lost = last.timeline() + 1; lost < timeline; lost++) {
      lines.add(new HistoryLine(lost, last.at(), SKIPPED, Optional.empty(), Optional.empty()));
    }
    return lines;
  }
}
