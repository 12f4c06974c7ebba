package dev.ordeal.simulation.postgres;

import dev.ordeal.agent.configuration.values.LenientValues;
import dev.ordeal.agent.postgres.storage.ControlData;
import dev.ordeal.agent.postgres.storage.WalFolder;
import dev.ordeal.environment.WalChain;
import dev.ordeal.names.Lsn;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The persistent state of a server: the flushed WAL, the control file, the timeline history, slots
 * and configuration files.
 */
public final class SimulatedDataDirectory {
  static final String IN_PRODUCTION = "in production";
  static final String SHUT_DOWN = "shut down";
  static final String IN_RECOVERY = "in archive recovery";
  static final String SHUT_DOWN_IN_RECOVERY = "shut down in recovery";

  private boolean present;
  private boolean unfinished;
  private boolean hasChecksums = true;
  String systemIdentifier = "";
  final WriteAheadLog wal = new WriteAheadLog();
  final CommittedRows tables = new CommittedRows();
  long flushed = WriteAheadLog.FIRST_BYTE;
  Timelines timelines = Timelines.FIRST;
  private final ReplicationSlots slots = new ReplicationSlots();
  private final SimulatedLogicalSlots logicalSlots = new SimulatedLogicalSlots(this);
  private final SimulatedConfigurationFiles files = new SimulatedConfigurationFiles();

  final SimulatedWalFolder walFolder = new SimulatedWalFolder(this);
  String state = SHUT_DOWN;
  private long checkpoint = WriteAheadLog.FIRST_BYTE;
  private int checkpointTimeline = Timelines.FIRST.current();
  private long minimumRecoveryEnd;
  private int minimumRecoveryTimeline;

  /**
   * Whether the last WAL segment also exists as an incomplete segment of a timeline that the server
   * has begun to follow: a promotion would look there for the last record and not find it.
   */
  boolean fragment;

  /**
   * The timeline of a segment that a standby has received although its own WAL is past the fork. It
   * cannot be replayed, and a promotion ends in PANIC.
   */
  Optional<Integer> foreignSegment = Optional.empty();

  /** Whether the last segment of a primary that is shutting down has not been archived yet. */
  boolean awaitsArchiver;

  /** The number of the segment that a primary completes next. */
  long openSegment;

  private final ArchiveQueue ready = new ArchiveQueue();

  /** Where the WAL begins that it can send. */
  private long oldestWal;

  /** {@code max_connections} at the first start of the cluster; 0 before. */
  private int firstMaxConnections;

  /** The value of the last primary, as in the control file; a standby needs at least that. */
  int requiredConnections() {
    return tables.maxConnections().orElse(firstMaxConnections);
  }

  /** Writes a record if the primary has another value than the last one; returns whether it did. */
  boolean recordConnections(int connections) {
    firstMaxConnections = firstMaxConnections == 0 ? connections : firstMaxConnections;
    boolean changed = connections != requiredConnections();
    if (changed) {
      wal.write(timelines.current(), new WalChange.ParameterChange(connections));
    }
    return changed;
  }

  /** The files with the archive status {@code .ready}. */
  public ArchiveQueue ready() {
    return ready;
  }

  public Optional<String> history(int timeline) {
    return walFolder.history(timeline);
  }

  /** Identifies the content of a complete segment by its last record. */
  public String digest(long segment) {
    return wal.at(wal.indexOf((segment + 1) * WriteAheadLog.SEGMENT_BYTES) - 1).toString();
  }

  /** The files that lead to the last complete segment. */
  public WalChain chain() {
    return new WalChain(
        timelines.historyFile(timelines.current()),
        WalChain.segmentName(timelines.current(), wal.end() / WriteAheadLog.SEGMENT_BYTES - 1));
  }

  public boolean awaitsArchiver() {
    return awaitsArchiver;
  }

  /** Whether the WAL from {@code position} on has been neither removed nor left out of a copy. */
  public boolean hasWalFrom(long position) {
    return position >= oldestWal;
  }

  /**
   * Removes the segments before the last checkpoint that neither a slot nor {@code wal_keep_size}
   * retains.
   */
  void recycleWal() {
    long retained = Math.min(slots.oldest(), logicalSlots.oldest());
    long needed = Math.min(Math.min(checkpoint, retained), flushed - files.walKeepSize());
    oldestWal = Math.max(oldestWal, needed - Math.floorMod(needed, WriteAheadLog.SEGMENT_BYTES));
  }

  /** Adds older WAL from another server. */
  void receiveWalFrom(long position) {
    oldestWal = Math.min(oldestWal, position);
  }

  /** A new slot retains WAL from the last checkpoint on. */
  public void createSlot(String name) {
    slots.create(name, checkpoint);
  }

  /** Whether the directory holds a complete cluster. */
  public boolean hasCluster() {
    return present && !unfinished;
  }

  /** For this directory and all that replace it, since a cluster has them or not as a whole. */
  public void setChecksums(boolean isOn) {
    hasChecksums = isOn;
  }

  /** Whether changes of hint bits are in the WAL, which pg_rewind requires. */
  public boolean logsHints() {
    return hasChecksums
        || LenientValues.truth(files.parameters().getOrDefault("wal_log_hints", "on")).orElse(true);
  }

  /** Whether a copy or a rewind is in progress, or was interrupted. */
  public boolean isUnfinished() {
    return unfinished;
  }

  /** Begins a copy or a rewind: the data are inconsistent until its end. */
  public void beginCopy() {
    unfinished = true;
  }

  public Timelines timelines() {
    return timelines;
  }

  public ReplicationSlots slots() {
    return slots;
  }

  public SimulatedLogicalSlots logicalSlots() {
    return logicalSlots;
  }

  public SimulatedConfigurationFiles files() {
    return files;
  }

  public WalFolder walFolder() {
    return walFolder;
  }

  /** The timeline of the last applied record, unless recovery has reached a newer one. */
  public int replayedTimeline() {
    int applied = tables.applied();
    return applied == wal.size()
        ? timelines.current()
        : wal.at(Math.max(0, applied - 1)).timeline();
  }

  /** The output of pg_controldata; empty without a cluster. */
  public Optional<ControlData> control() {
    return hasCluster()
        ? Optional.of(
            new ControlData(
                state,
                systemIdentifier,
                checkpointTimeline,
                new Lsn(checkpoint),
                Optional.of(minimumRecoveryEnd).filter(end -> end > 0).map(Lsn::new),
                Optional.of(minimumRecoveryTimeline).filter(each -> each > 0),
                Map.of()))
        : Optional.empty();
  }

  /** Whether the server was shut down cleanly, as a primary or a replica. */
  boolean isCleanlyStopped() {
    return state.equals(SHUT_DOWN) || state.equals(SHUT_DOWN_IN_RECOVERY);
  }

  /** Creates a new cluster. */
  public void initialize(String newIdentifier) {
    empty();
    present = true;
    systemIdentifier = newIdentifier;
  }

  /** Deletes all data. */
  public void empty() {
    present = false;
    firstMaxConnections = 0;
    oldestWal = 0;
    unfinished = false;
    wal.truncateTo(0);
    tables.clear();
    flushed = WriteAheadLog.FIRST_BYTE;
    timelines = Timelines.FIRST;
    walFolder.clear();
    ready.clear();
    openSegment = flushed / WriteAheadLog.SEGMENT_BYTES;
    slots.clear();
    logicalSlots.clear();
    files.empty();
    state = SHUT_DOWN;
    checkpoint = WriteAheadLog.FIRST_BYTE;
    checkpointTimeline = timelines.current();
    minimumRecoveryEnd = 0;
    minimumRecoveryTimeline = 0;
    fragment = false;
    foreignSegment = Optional.empty();
  }

  /**
   * Becomes a copy of {@code source} by a base backup or a rewind; recovery must reach the flushed
   * position of the source.
   */
  public void copy(SimulatedDataDirectory source) {
    long end = source.flushed;
    oldestWal = source.oldestWal;
    firstMaxConnections = source.firstMaxConnections;
    present = true;
    unfinished = false;
    systemIdentifier = source.systemIdentifier;
    wal.copy(source.wal, end);
    tables.clear();
    flushed = wal.end();
    timelines = source.timelines;
    walFolder.clear();
    ready.clear();
    openSegment = flushed / WriteAheadLog.SEGMENT_BYTES;
    walFolder.addHistories(timelines);
    logicalSlots.clear();
    files.copy(source.files);
    state = IN_RECOVERY;
    checkpoint = Math.min(source.checkpoint, end);
    checkpointTimeline = source.checkpointTimeline;
    replayAll();
    recoveredTo(wal.end());
    fragment = false;
    foreignSegment = Optional.empty();
  }

  /** The position at which a base backup of this server would begin. */
  public long flushedTo() {
    return flushed;
  }

  /** The timeline of the last flushed record. */
  public int flushedTimeline() {
    int count = wal.indexOf(flushed);
    return count == 0 ? timelines.current() : wal.at(count - 1).timeline();
  }

  /** Whether it has flushed WAL that is not in the history of the timeline of {@code other}. */
  public boolean hasDivergedFrom(SimulatedDataDirectory other) {
    int count = Math.min(wal.indexOf(flushed), other.wal.indexOf(other.flushed));
    return !other.timelines.include(flushedTimeline(), flushed, Long.MAX_VALUE)
        || (count > 0 && !wal.at(count - 1).equals(other.wal.at(count - 1)));
  }

  /** The highest number of each writer in the flushed WAL, replayed or not. */
  public SortedMap<String, Long> lastRows() {
    SortedMap<String, Long> rows = new TreeMap<>();
    for (WalRecord record : wal.part(0, wal.indexOf(flushed))) {
      if (record.change() instanceof WalChange.Append(String writer, long number)) {
        rows.merge(writer, number, Math::max);
      }
    }
    return rows;
  }

  /** A base backup has no WAL from before {@code start}, where its source began a segment. */
  public void restoreBackup(SimulatedDataDirectory source, long start) {
    copy(source);
    oldestWal = start;
  }

  /**
   * Recovers up to the point at which the server accepts connections; false if it exits with a
   * FATAL error instead.
   */
  boolean recover() {
    awaitsArchiver = false;
    if (!files.hasStandbySignal()) {
      replayAll();
      state = IN_PRODUCTION;
      return true;
    }
    if (state.equals(IN_PRODUCTION)) {
      replayAll();
    }
    dropAbandonedTimelines();
    flushed = wal.end();
    state = IN_RECOVERY;
    // PostgreSQL expects already replayed WAL in the new timeline's partial segment, and refuses a
    // timeline that is not a child of its history.
    return !fragment && !walFolder.newestExcludes(control().orElseThrow().position().bytes());
  }

  /**
   * Recovery begins on the timeline of the control file. WAL of a later one is never read again if
   * the newest timeline does not descend from it, or if a missing history file hides it.
   */
  private void dropAbandonedTimelines() {
    ControlData control = control().orElseThrow();
    int found = control.latestTimeline();
    for (int next = found + 1; !walFolder.newestExcludes(0) && walFolder.hasHistory(next); next++) {
      if (next == timelines.current() || timelines.endOf(next).isPresent()) {
        found = next;
      }
    }
    if (found < timelines.current()) {
      wal.truncateTo(timelines.endOf(found).orElseThrow());
      timelines = timelines.until(found);
      tables.clear();
      tables.applyTo(wal, control.position().bytes());
    }
  }

  /** Drops all unflushed WAL. */
  void losePower() {
    wal.truncateTo(flushed);
  }

  /** Flushes and applies all WAL. */
  void replayAll() {
    flushed = wal.end();
    tables.applyTo(wal, flushed);
  }

  /** The end of the last applied record. */
  long replayedTo() {
    int applied = tables.applied();
    return applied == 0 ? WriteAheadLog.FIRST_BYTE : wal.at(applied - 1).end();
  }

  /** Records {@code position} as the minimum recovery point in the control file. */
  void recoveredTo(long position) {
    minimumRecoveryEnd = position;
    minimumRecoveryTimeline = replayedTimeline();
  }

  /** Writes a checkpoint record and records its position in the control file. */
  void writeCheckpoint(boolean shutdown) {
    WalRecord record = wal.write(timelines.current(), new WalChange.Checkpoint(shutdown));
    checkpoint = record.start();
    checkpointTimeline = timelines.current();
  }

  /** Ends recovery on the next timeline that has no history file. */
  void endRecovery() {
    long before = wal.end();
    timelines = timelines.promotedAt(before, walFolder.nextTimeline());
    walFolder.addHistories(timelines);
    wal.write(timelines.current(), new WalChange.EndOfRecovery());
    replayAll();
    recoveredTo(before);
    state = IN_PRODUCTION;
    files.setStandbySignal(false);
  }
}
