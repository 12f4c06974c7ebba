package dev.ordeal.simulation.postgres;

import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.postgres.storage.TimelineFork;
import dev.ordeal.agent.postgres.storage.WalEnd;
import dev.ordeal.agent.postgres.storage.WalFolder;
import dev.ordeal.environment.WalChain;
import dev.ordeal.names.Lsn;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The history files and segments of a simulated data directory. */
final class SimulatedWalFolder implements WalFolder {
  private final SimulatedDataDirectory data;
  private final SortedMap<Integer, String> histories = new TreeMap<>();
  private Optional<String> note = Optional.empty();

  SimulatedWalFolder(SimulatedDataDirectory data) {
    this.data = data;
  }

  /** The number that a promotion takes: the first after the current one without a history file. */
  int nextTimeline() {
    int next = data.timelines.current() + 1;
    while (histories.containsKey(next)) {
      next++;
    }
    return next;
  }

  /** Adds the missing history files of {@code source}; one that exists is never replaced. */
  void addHistories(Timelines source) {
    for (int timeline = 2; timeline <= source.current(); timeline++) {
      histories.computeIfAbsent(timeline, source::historyFile);
    }
  }

  /** Copies the history files of newer timelines, up to the first that is nowhere. */
  void restoreHistories(SimulatedArchive archive) {
    int next = data.timelines.current() + 1;
    while (histories.containsKey(next) || archive.get(WalChain.historyName(next)).isPresent()) {
      int timeline = next++;
      archive.get(WalChain.historyName(timeline)).ifPresent(text -> histories.put(timeline, text));
    }
  }

  /** The timeline to which {@code position} belongs in the history of the newest. */
  int timelineAt(long position) {
    return TimelineFork.parse(histories.getOrDefault(newestTimeline(), "")).stream()
        .filter(line -> position < line.at().bytes())
        .map(HistoryLine::timeline)
        .findFirst()
        .orElse(newestTimeline());
  }

  /** The newest known timeline, which a starting standby aims at. */
  private int newestTimeline() {
    return nextTimeline() - 1;
  }

  /** Whether WAL of the current timeline up to {@code position} is not part of the newest. */
  boolean newestExcludes(long position) {
    int own = data.timelines.current();
    List<HistoryLine> ancestors = TimelineFork.parse(histories.getOrDefault(newestTimeline(), ""));
    return newestTimeline() > own
        && ancestors.stream()
            .noneMatch(line -> line.timeline() == own && line.at().bytes() >= position);
  }

  void clear() {
    histories.clear();
    deleteNote();
  }

  @Override
  public Optional<String> note() {
    return note;
  }

  @Override
  public void writeNote(String text) {
    note = Optional.of(text);
  }

  @Override
  public void deleteNote() {
    note = Optional.empty();
  }

  @Override
  public List<String> removeFragments() {
    boolean had = data.fragment;
    data.fragment = false;
    return had ? List.of("of timeline " + data.timelines.current()) : List.of();
  }

  @Override
  public boolean hasHistory(int timeline) {
    return histories.containsKey(timeline);
  }

  @Override
  public Optional<String> history(int timeline) {
    return Optional.ofNullable(histories.get(timeline));
  }

  @Override
  public void writeHistory(int timeline, String text) {
    histories.put(timeline, text);
    if (isHistoryQueued(timeline)) {
      queueHistory(timeline);
    }
  }

  @Override
  public void deleteHistory(int timeline) {
    histories.remove(timeline);
    dequeueHistory(timeline);
  }

  @Override
  public SortedSet<Integer> histories() {
    return new TreeSet<>(histories.keySet());
  }

  @Override
  public void queueHistory(int timeline) {
    history(timeline).ifPresent(text -> data.ready().add(WalChain.historyName(timeline), text));
  }

  @Override
  public boolean isHistoryQueued(int timeline) {
    return data.ready().get(WalChain.historyName(timeline)).isPresent();
  }

  @Override
  public void dequeueHistory(int timeline) {
    data.ready().remove(WalChain.historyName(timeline));
  }

  @Override
  public boolean hasSegmentOf(List<Integer> timelines) {
    return timelines.contains(data.timelines.current())
        || data.foreignSegment.filter(timelines::contains).isPresent();
  }

  @Override
  public boolean hasFragments() {
    return data.fragment;
  }

  @Override
  public Search newSearch() {
    return (_, _, _) ->
        Optional.of(
            new WalEnd.Point(
                data.timelines.current(), new Lsn(data.flushed), OptionalLong.empty()));
  }
}
