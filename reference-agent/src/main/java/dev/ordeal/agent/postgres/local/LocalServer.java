package dev.ordeal.agent.postgres.local;

import dev.ordeal.agent.postgres.configuration.ConfigurationFiles;
import dev.ordeal.agent.postgres.configuration.ServerConfiguration;
import dev.ordeal.agent.postgres.connection.LocalAddress;
import dev.ordeal.agent.postgres.connection.ServerSessions;
import dev.ordeal.agent.postgres.control.ServerComponents;
import dev.ordeal.agent.postgres.control.ServerOperations;
import dev.ordeal.agent.postgres.control.ServerTools;
import dev.ordeal.agent.postgres.creation.ServerInstallation;
import dev.ordeal.agent.postgres.process.Postmaster;
import dev.ordeal.agent.postgres.process.ProcessTitles;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.postgres.process.SocketDirectory;
import dev.ordeal.agent.postgres.slots.SlotCopies;
import dev.ordeal.agent.postgres.storage.ControlFile;
import dev.ordeal.agent.postgres.storage.DataDirectory;
import dev.ordeal.agent.postgres.storage.DiskReserve;
import dev.ordeal.agent.postgres.storage.RecordFile;
import dev.ordeal.world.World;

/** The PostgreSQL server on this machine, behind its ports. */
public record LocalServer(
    ServerInstallation installation, Postmaster postmaster, ServerComponents parts) {
  public static LocalServer of(World world, ServerSettings settings) {
    var postmaster = new Postmaster(settings, world);
    var directory = new DataDirectory(settings.dataDirectory());
    var configuration = new ServerConfiguration(new ConfigurationFiles(settings));
    var address =
        new LocalAddress(
            settings,
            () ->
                SocketDirectory.of(postmaster.socketDirectory(), configuration.socketDirectories()),
            postmaster::socketDirectory);
    var titles = new ProcessTitles(postmaster);
    var sessions = ServerSessions.to(settings, address, titles);
    var slotCopies = new SlotCopies(directory);
    var files =
        new LocalDataFiles(
            directory,
            DiskReserve.beside(directory),
            RecordFile.beside(directory.path(), settings.scope()),
            new ControlFile(settings, directory),
            slotCopies,
            world.group("data directory"));
    var ports =
        new ServerComponents.Ports(
            postmaster,
            files,
            configuration,
            new JdbcQueries(
                world, settings, address, sessions, new LockedStandby(settings, titles, files)),
            new ReplicationQueries(settings));
    return new LocalServer(
        new ServerInstallation(settings, directory, address, sessions.work(), slotCopies),
        postmaster,
        ServerComponents.of(
            world,
            world.group("server health"),
            settings.scope(),
            settings.name(),
            settings::commands,
            ports));
  }

  public ServerTools tools(ServerOperations operations) {
    return new LocalTools(installation, operations);
  }
}
