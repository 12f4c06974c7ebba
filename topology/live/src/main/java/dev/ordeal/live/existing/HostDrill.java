package dev.ordeal.live.existing;

import dev.ordeal.environment.drill.Drill;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.evidence.SecretMask;
import dev.ordeal.world.World;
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

/** A drill on hosts: it runs the commands of faults, and records on disk how to undo them. */
final class HostDrill extends Drill {

  private static final SecureRandom IDS = new SecureRandom();

  final ExistingPlan plan;
  final DrillCommands commands;
  final UndoJournal journal;

  /** A command that was cut short may take effect after its undo, so these stay in the journal. */
  private final Set<UndoJournal.Entry> unfinished = ConcurrentHashMap.newKeySet();

  private final Map<UndoJournal.Entry, FaultScript> begun = new ConcurrentHashMap<>();
  private final List<String> outputs = new CopyOnWriteArrayList<>();

  HostDrill(ExistingPlan plan, DrillCommands commands) throws IOException {
    super(plan);
    this.plan = plan;
    this.commands = commands;
    journal = UndoJournal.ofDrill(UndoJournal.root(), plan, commands);
  }

  @Override
  protected Environment newEnvironment(EnvironmentPlan environment, World world) {
    return new ExistingEnvironment(environment, world, Optional.of(this), plan.writes());
  }

  /** Not derived from the seed, which a user may repeat. */
  static String newId() {
    return "%012x".formatted(IDS.nextLong(1L << 48));
  }

  @Override
  public List<String> left() throws IOException {
    return journal.entries().stream().map(UndoJournal.Entry::describe).toList();
  }

  @Override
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

  @Override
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
  protected void unlock() throws IOException {
    begun.values().forEach(FaultScript::close);
    journal.close();
  }
}
