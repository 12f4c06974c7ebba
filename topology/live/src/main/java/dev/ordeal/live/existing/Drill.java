package dev.ordeal.live.existing;

import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.DrillCommands;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.ExistingPlan;
import dev.ordeal.evidence.SecretMask;
import java.io.IOException;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * The permission to disturb one cluster, for the duration of one command. Without it, no
 * environment of that cluster starts.
 */
public final class Drill implements AutoCloseable {
  private static final Map<ExistingPlan, Drill> CONFIRMED = new ConcurrentHashMap<>();
  private static final SecureRandom IDS = new SecureRandom();

  final ExistingPlan plan;
  final DrillCommands commands;
  final UndoJournal journal;

  /** A command that was cut short may take effect after its undo, so these stay in the journal. */
  private final Set<UndoJournal.Entry> unfinished = ConcurrentHashMap.newKeySet();

  private final Map<UndoJournal.Entry, FaultScript> begun = new ConcurrentHashMap<>();
  private final List<String> outputs = new CopyOnWriteArrayList<>();
  private volatile boolean hasActed;
  private volatile Optional<String> stopReason = Optional.empty();

  /**
   * Only for undoing, until {@link #confirm}.
   *
   * @throws UnsupportedProject if another drill of that cluster is running
   */
  public Drill(ExistingPlan plan, DrillCommands commands) throws IOException {
    this.plan = plan;
    this.commands = commands;
    journal = UndoJournal.ofDrill(UndoJournal.root(), plan, commands);
  }

  /** Whether this user has ever begun a drill of that cluster on this machine. */
  public static boolean isKnown(ExistingPlan plan) {
    return UndoJournal.knowsDrill(UndoJournal.root(), plan);
  }

  /** To be called once the user has named the cluster. */
  public void confirm() {
    CONFIRMED.put(plan, this);
  }

  /** Empty for other kinds of environment too. */
  public static Optional<Drill> of(EnvironmentPlan plan) {
    return plan.existing().map(CONFIRMED::get);
  }

  /** Not derived from the seed, which a user may repeat. */
  static String newId() {
    return "%012x".formatted(IDS.nextLong(1L << 48));
  }

  /** No fault begins after this. The first reason is kept. */
  public synchronized void stop(String reason) {
    stopReason = stopReason.or(() -> Optional.of(reason));
  }

  public Optional<String> stopReason() {
    return stopReason;
  }

  /** Whether any fault was requested. */
  public boolean hasActed() {
    return hasActed;
  }

  void faultRequested() {
    hasActed = true;
  }

  /** What has not been undone, also by earlier drills. */
  public List<String> left() throws IOException {
    return journal.entries().stream().map(UndoJournal.Entry::describe).toList();
  }

  /** Tries to undo all that is {@link #left}, and reports each result in a line. */
  public void undoAll(Consumer<String> report) throws IOException {
    for (UndoJournal.Entry entry : journal.entries()) {
      try {
        undo(entry);
        report.accept("undone: " + entry.describe());
      } catch (IOException e) {
        report.accept(String.valueOf(e.getMessage()));
      }
    }
  }

  /** Records the undo first. */
  void apply(UndoJournal.Entry entry) throws IOException {
    try {
      journal.add(entry);
      script(entry).apply(journal.file(entry));
    } catch (IOException e) {
      if (e instanceof Shell.Failed failure && failure.isUnfinished) {
        unfinished.add(entry);
      }
      throw failed(entry.describe() + " failed: " + e.getMessage(), e);
    }
  }

  void undo(UndoJournal.Entry entry) throws IOException {
    try {
      if (entry.fault().isPresent()) {
        script(entry).undo();
      } else {
        OwnTables.drop(plan.writes(), entry);
      }
      if (!unfinished.contains(entry)) {
        journal.remove(entry);
      }
    } catch (IOException e) {
      throw failed("could not undo " + entry.describe() + ": " + e.getMessage(), e);
    } catch (SQLException e) {
      throw failed("could not remove " + entry.describe() + ": " + OwnTables.reason(e), e);
    }
  }

  private FaultScript script(UndoJournal.Entry entry) {
    return begun.computeIfAbsent(entry, _ -> new FaultScript(plan, commands, entry));
  }

  /** The last lines of failed commands, only for the terminal: they may have unknown secrets. */
  public List<String> outputOfFailures() {
    return outputs.stream().distinct().toList();
  }

  private IOException failed(String reason, Exception cause) {
    var mask = new SecretMask(secretVariables());
    if (cause instanceof Shell.Failed failure && !failure.lastLine.isEmpty()) {
      outputs.add("A failed command printed: %.300s".formatted(mask.apply(failure.lastLine)));
    }
    String masked = mask.apply(reason);
    stop(masked);
    return new IOException(masked, cause);
  }

  /** Commands inherit them, and may print them. */
  static List<String> secretVariables() {
    return System.getenv().entrySet().stream()
        .filter(each -> SecretMask.namesPassword(each.getKey()))
        .map(Map.Entry::getValue)
        .toList();
  }

  @Override
  public void close() throws IOException {
    CONFIRMED.remove(plan, this);
    begun.values().forEach(FaultScript::close);
    journal.close();
  }
}
