package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.postgres.configuration.ServerConfiguration;
import dev.ordeal.agent.postgres.connection.ConnectionProbe;
import dev.ordeal.agent.postgres.connection.LocalAddress;
import dev.ordeal.agent.postgres.connection.LocalSession;
import dev.ordeal.agent.postgres.connection.ServerQuery;
import dev.ordeal.agent.postgres.connection.ServerSessions;
import dev.ordeal.agent.postgres.connection.StandbyPosition;
import dev.ordeal.agent.postgres.process.Callbacks;
import dev.ordeal.agent.postgres.process.Postmaster;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.postgres.process.ServerStateTracker;
import dev.ordeal.agent.postgres.process.SocketDirectory;
import dev.ordeal.agent.postgres.slots.SlotCopies;
import dev.ordeal.agent.postgres.storage.ControlFile;
import dev.ordeal.agent.postgres.storage.DataDirectory;
import dev.ordeal.agent.postgres.storage.DiskReserve;
import dev.ordeal.agent.postgres.storage.WrittenTimeline;
import dev.ordeal.world.World;
import java.sql.SQLException;
import java.time.Duration;

/** The components that all operations on the local server share. */
public record ServerComponents(
    World world,
    ServerSettings settings,
    Postmaster postmaster,
    DataDirectory directory,
    DiskReserve reserve,
    ControlFile controlFile,
    ServerConfiguration configuration,
    LocalAddress address,
    ServerSessions sessions,
    ConnectionProbe probe,
    SlotCopies slotCopies,
    ServerStateTracker state,
    WrittenTimeline written,
    StandbyPosition standbyPosition,
    Callbacks callbacks) {
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(5);

  public static ServerComponents of(World world, ServerSettings settings) {
    var postmaster = new Postmaster(settings.dataDirectory(), world);
    var directory = new DataDirectory(settings.dataDirectory());
    var configuration = new ServerConfiguration(settings);
    var address =
        new LocalAddress(
            settings,
            () ->
                SocketDirectory.of(
                    postmaster.socketDirectory(), configuration.socketDirectories()));
    var state = new ServerStateTracker();
    return new ServerComponents(
        world,
        settings,
        postmaster,
        directory,
        DiskReserve.beside(directory),
        new ControlFile(settings, directory),
        configuration,
        address,
        ServerSessions.to(settings, address),
        new ConnectionProbe(world, address, state),
        new SlotCopies(settings, directory),
        state,
        new WrittenTimeline(),
        new StandbyPosition(
            directory.timelineFiles(), () -> LocalSession.replayedTimeline(settings, address)),
        new Callbacks(settings));
  }

  /** Queries the server's status in {@code session}. */
  public ServerQuery query(LocalSession session) throws SQLException {
    return standbyPosition.complete(ServerQuery.parse(session.text(ServerQuery.SQL)));
  }

  /** Waits before the next check of a running operation. */
  public void pauseBetweenChecks() {
    world.sleep(CHECK_INTERVAL);
  }
}
