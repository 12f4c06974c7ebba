package dev.ordeal.live.existing;

import dev.ordeal.environment.drill.Drill;
import dev.ordeal.environment.plan.RunningCluster;
import dev.ordeal.evidence.SecretMask;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** A drill that records on disk how to undo each fault before it causes it. */
public abstract class JournaledDrill extends Drill {
  private static final SecureRandom IDS = new SecureRandom();

  protected final UndoJournal journal;

  /** A command that was cut short may take effect after its undo, so these stay in the journal. */
  private final Set<UndoJournal.Entry> unfinished = ConcurrentHashMap.newKeySet();

  private final Map<String, UndoJournal.Entry> begun = new ConcurrentHashMap<>();
  private final List<String> outputs = new CopyOnWriteArrayList<>();

  protected JournaledDrill(RunningCluster cluster, UndoJournal journal) {
    super(cluster);
    this.journal = journal;
  }

  /** Not derived from the seed, which a user may repeat. */
  public static String newId() {
    return "%012x".formatted(IDS.nextLong(1L << 48));
  }

  /** The values that the undo of a fault needs. Changes nothing. */
  protected abstract UndoJournal.Entry entry(FaultOrder order) throws IOException;

  protected abstract DrillActions.Caused cause(UndoJournal.Entry fault) throws IOException;

  /** Must be harmless if the fault is not in force. */
  protected abstract void end(UndoJournal.Entry fault) throws IOException;

  protected abstract void drop(UndoJournal.Entry tables) throws IOException;

  /** Whether what has failed was cut short. */
  protected boolean mayStillTakeEffect(IOException failure) {
    return failure instanceof Shell.Failed command && command.isUnfinished;
  }

  @Override
  public final List<String> left() throws IOException {
    return journal.entries().stream().map(UndoJournal.Entry::describe).toList();
  }

  @Override
  public final void undoAll(Consumer<String> report) throws IOException {
    for (UndoJournal.Entry entry : journal.entries()) {
      try {
        undo(entry);
        report.accept("undone: " + entry.describe());
      } catch (IOException e) {
        report.accept(String.valueOf(e.getMessage()));
      }
    }
  }

  public final DrillActions.Caused apply(FaultOrder order) throws IOException {
    Optional<UndoJournal.Entry> recorded = Optional.empty();
    try {
      UndoJournal.Entry entry = entry(order);
      recorded = Optional.of(entry);
      begun.put(order.id(), entry);
      journal.add(entry);
      return cause(entry);
    } catch (IOException e) {
      if (mayStillTakeEffect(e)) {
        recorded.ifPresent(unfinished::add);
      }
      throw failed(
          "`%s` on %s failed: %s".formatted(order.kind().word(), order.member(), e.getMessage()),
          e);
    }
  }

  public final void undo(FaultOrder order) throws IOException {
    UndoJournal.Entry entry = begun.get(order.id());
    if (entry != null) {
      undo(entry);
    }
  }

  protected final void undo(UndoJournal.Entry entry) throws IOException {
    try {
      if (entry.fault().isPresent()) {
        end(entry);
      } else {
        drop(entry);
      }
      if (!unfinished.contains(entry)) {
        journal.remove(entry);
      }
    } catch (IOException e) {
      throw failed(
          "could not %s %s: %s"
              .formatted(
                  entry.fault().isPresent() ? "undo" : "remove", entry.describe(), e.getMessage()),
          e);
    }
  }

  @Override
  public final List<String> outputOfFailures() {
    return outputs.stream().distinct().toList();
  }

  /** For {@link #outputOfFailures}. */
  protected final void keepOutput(Shell.Failed failure) {
    if (!failure.lastLine.isEmpty()) {
      outputs.add(
          "A failed command printed: %.300s"
              .formatted(new SecretMask(secretVariables()).apply(failure.lastLine)));
    }
  }

  private IOException failed(String reason, Exception cause) {
    if (cause instanceof Shell.Failed failure) {
      keepOutput(failure);
    }
    String masked = new SecretMask(secretVariables()).apply(reason);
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
}
