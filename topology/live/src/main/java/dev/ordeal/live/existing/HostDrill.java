package dev.ordeal.live.existing;

import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Backups;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.Operations;
import dev.ordeal.live.sessions.UrlRoute;
import dev.ordeal.world.World;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A drill on hosts, whose faults are shell commands. */
final class HostDrill extends JournaledDrill implements DrillActions, TableRecord {
  private final ExistingPlan plan;
  private final DrillCommands commands;
  private final Map<UndoJournal.Entry, FaultScript> scripts = new ConcurrentHashMap<>();

  HostDrill(ExistingPlan plan, DrillCommands commands) throws IOException {
    super(plan, UndoJournal.ofDrill(UndoJournal.root(), plan, commands));
    this.plan = plan;
    this.commands = commands;
  }

  @Override
  protected Environment newEnvironment(EnvironmentPlan environment, World world) {
    return new ExistingEnvironment(
        environment,
        world,
        plan,
        new UrlRoute(plan.writes(), OwnTables.newPrefix(true)),
        this,
        Optional.of(this),
        Optional.empty());
  }

  @Override
  public List<DrillFault> allowed() {
    return plan.allowed();
  }

  @Override
  public Duration deadline() {
    return commands.deadline();
  }

  @Override
  public Duration patience() {
    return Duration.ofSeconds(10);
  }

  @Override
  public Optional<String> obstacle(Supplier<Optional<String>> ofServers) {
    return ofServers
        .get()
        .or(() -> StoreHealth.ofMembers(commands.storeHealth().orElse(List.of())));
  }

  @Override
  public Operations operations(Operations agents) {
    return agents;
  }

  @Override
  public Optional<Backups> backups(World world, UrlRoute writes) {
    return commands
        .restore()
        .map(command ->
            new CommandRestore(
                world, writes, plan.restored().orElseThrow(), command, this::keepOutput));
  }

  @Override
  protected UndoJournal.Entry entry(FaultOrder order) {
    return UndoJournal.Entry.of(commands, order.kind(), order.member(), order.peers());
  }

  @Override
  protected Caused cause(UndoJournal.Entry fault) throws IOException {
    script(fault).apply(journal.file(fault));
    return new Caused(
        fault.shipped() ? "systemd commands over SSH" : LocalCommands.MEANS,
        Optional.empty(),
        fault
            .fault()
            .filter(DrillFault.KILL_SERVER::equals)
            .map(_ -> "the agent starts the server"));
  }

  @Override
  protected void end(UndoJournal.Entry fault) throws IOException {
    script(fault).undo();
  }

  @Override
  protected void drop(UndoJournal.Entry tables) throws IOException {
    try {
      OwnTables.drop(plan.writes(), tables);
    } catch (SQLException e) {
      throw new IOException(OwnTables.reason(e), e);
    }
  }

  private FaultScript script(UndoJournal.Entry entry) {
    return scripts.computeIfAbsent(entry, _ -> new FaultScript(plan, commands, entry));
  }

  @Override
  public void add(UndoJournal.Entry tables, Consumer<String> notes) throws IOException {
    journal.add(tables);
  }

  /** The end of the drill reports what is left. */
  @Override
  public Optional<String> cleanUp() throws IOException {
    undoAll(_ -> {});
    return Optional.empty();
  }

  @Override
  protected void unlock() throws IOException {
    scripts.values().forEach(FaultScript::close);
    journal.close();
  }
}
