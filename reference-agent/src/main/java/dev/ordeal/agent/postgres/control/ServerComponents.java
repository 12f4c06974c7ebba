package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.postgres.configuration.ServerConfiguration;
import dev.ordeal.agent.postgres.connection.ServerAnswer;
import dev.ordeal.agent.postgres.connection.StandbyPosition;
import dev.ordeal.agent.postgres.process.Callbacks;
import dev.ordeal.agent.postgres.process.ServerProcess;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.postgres.process.ServerStateTracker;
import dev.ordeal.agent.postgres.process.UserScripts;
import dev.ordeal.agent.postgres.storage.WrittenTimeline;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * The components that all operations on the local server share.
 *
 * @param name of this member
 */
public record ServerComponents(
    World world,
    TaskGroup group,
    String name,
    ServerProcess postmaster,
    DataFiles directory,
    ServerConfiguration configuration,
    LocalQueries queries,
    UpstreamQueries upstream,
    ServerHealth health,
    ServerStateTracker state,
    WrittenTimeline written,
    StandbyPosition standbyPosition,
    Callbacks callbacks,
    UserScripts scripts) {
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(5);

  /** All that differs between a real server and a simulated one, apart from {@link ServerTools}. */
  public record Ports(
      ServerProcess postmaster,
      DataFiles directory,
      ServerConfiguration configuration,
      LocalQueries queries,
      UpstreamQueries upstream) {}

  /**
   * @param group for work in the background
   * @param commands the user's commands, which may change
   */
  public static ServerComponents of(
      World world,
      TaskGroup group,
      String scope,
      String name,
      Supplier<ServerSettings.Commands> commands,
      Ports ports) {
    var state = new ServerStateTracker();
    return new ServerComponents(
        world,
        group,
        name,
        ports.postmaster,
        ports.directory,
        ports.configuration,
        ports.queries,
        ports.upstream,
        new ServerHealth(world, group, ports, state),
        state,
        new WrittenTimeline(ports.directory.timelineFiles().folder(), name),
        new StandbyPosition(ports.directory.timelineFiles(), ports.queries::replayedTimeline),
        new Callbacks(scope, commands),
        new UserScripts(commands));
  }

  /** Queries the server's status in {@code session}. */
  public ServerAnswer query(LocalQueries.Session session) throws SQLException {
    return standbyPosition.complete(queries.status(session));
  }

  /** Waits before the next check of a running operation. */
  public void pauseBetweenChecks() {
    world.sleep(CHECK_INTERVAL);
  }
}
