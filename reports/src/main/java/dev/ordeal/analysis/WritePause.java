package dev.ordeal.analysis;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Phase;
import dev.ordeal.evidence.Views;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The time for which a write had to wait, from its place on the schedule to its acknowledgement.
 * That of a failed write lasts until the next acknowledgement after its failure.
 *
 * @param ended false if there was none; {@code toNs} is then the end of settling
 */
public record WritePause(long fromNs, long toNs, boolean ended) {
  public long lengthNs() {
    return toNs - fromNs;
  }

  /**
   * Those of all writes from the first step to the end of settling, in the order of the schedule.
   */
  public static List<WritePause> of(Run run) {
    long settledNs = run.settledNs();
    List<Event.ClientOperation> acknowledged = run.acknowledgedWrites();
    return Views.map(
        Views.between(
            Views.sort(run.writes(), Event.ClientOperation::scheduledNs),
            Event.ClientOperation::scheduledNs,
            run.startOf(Phase.FAULTS).orElse(0L),
            settledNs - 1),
        write -> {
          if (Run.isServed(write)) {
            return new WritePause(write.scheduledNs(), write.atNs(), true);
          }
          int next = Views.countUpTo(acknowledged, Event::atNs, write.atNs());
          return next < acknowledged.size()
              ? new WritePause(write.scheduledNs(), acknowledged.get(next).atNs(), true)
              : new WritePause(write.scheduledNs(), settledNs, false);
        });
  }

  public static Optional<WritePause> longest(List<WritePause> pauses) {
    return pauses.stream().max(Comparator.comparingLong(WritePause::lengthNs));
  }

  /**
   * The longest of {@code pauses} from each fault or operation to the next. If the leader changed
   * in some of these periods, only they count.
   */
  public static List<WritePause> ofSteps(Run run, List<WritePause> pauses) {
    List<WritePause> all = new ArrayList<>();
    List<WritePause> ofChanges = new ArrayList<>();
    List<FaultSpan> faults = run.faults();
    for (int i = 0; i < faults.size(); i++) {
      long fromNs = faults.get(i).askedNs();
      long toNs = i + 1 < faults.size() ? faults.get(i + 1).askedNs() : run.settledNs();
      Optional<WritePause> longest =
          longest(Views.between(pauses, WritePause::fromNs, fromNs, toNs - 1));
      longest.ifPresent(all::add);
      if (!run.leaders()
          .lastUpTo(fromNs)
          .map(Span::node)
          .equals(run.leaders().lastUpTo(toNs).map(Span::node))) {
        longest.ifPresent(ofChanges::add);
      }
    }
    return ofChanges.isEmpty() ? all : ofChanges;
  }
}
