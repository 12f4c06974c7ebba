package dev.ordeal.agent.postgres.configuration;

import dev.ordeal.agent.configuration.ConnectionStrings;
import dev.ordeal.agent.configuration.CustomMethod;
import dev.ordeal.agent.configuration.RecoveryParameters;
import dev.ordeal.agent.configuration.ServerParameters;
import dev.ordeal.agent.configuration.ServerUser;
import dev.ordeal.agent.configuration.values.HostAndPort;
import dev.ordeal.agent.configuration.values.ListenAddress;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.process.FileFailure;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.postgres.process.SocketDirectory;
import dev.ordeal.agent.postgres.storage.ControlData;
import dev.ordeal.agent.postgres.storage.DataDirectory;
import dev.ordeal.world.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Writes the configuration files that the agent manages. */
public final class ConfigurationFiles implements ConfigurationWriter {
  private final ServerSettings settings;
  private final Path directory;
  private final ConfigurationFolder folder;
  private final OriginalFiles original;
  private final RefusedParameters refused;
  private SortedMap<String, String> written = new TreeMap<>();

  public ConfigurationFiles(ServerSettings settings) {
    this.settings = settings;
    this.directory = settings.dataDirectory();
    this.folder = new ConfigurationFolder(settings);
    this.original = new OriginalFiles(settings);
    this.refused = new RefusedParameters(settings);
  }

  @Override
  public boolean write(
      DynamicSettings dynamic,
      boolean replica,
      Optional<Upstream> upstream,
      Optional<String> synchronousNames) {
    try {
      preserveOriginal();
      // Includes the command-line values: if the original file has another value, the server would
      // report a pending restart after a reload.
      SortedMap<String, String> values = wanted(dynamic, synchronousNames);
      if (replica) {
        Predicate<String> isIncluded = IncludedFiles.parameters(included());
        values.putAll(recovery(dynamic, upstream, isIncluded));
        // Only where needed: without them after a promotion, each reload would report errors.
        RecoveryParameters.withoutTarget()
            .forEach((name, value) -> {
              if (isIncluded.test(name)) {
                values.put(name, value);
              }
            });
      }
      boolean changed = writeMain(values);
      changed |= writeRules(settings.hostRules(), dynamic.postgresql().hba());
      changed |= writeRules(settings.userRules(), dynamic.postgresql().ident());
      ServerSettings.Logins logins = settings.logins();
      upstream.ifPresent(source ->
          writePassword(logins.pgpass(), logins.replication(), source.hosts(), source.port()));
      changed |= removeOverrides(synchronousNames);
      original.copy();
      return changed;
    } catch (IOException e) {
      throw FileFailure.of("write the PostgreSQL configuration", e);
    }
  }

  @Override
  public void writeForRecovery(
      DynamicSettings dynamic, CustomMethod method, Optional<String> synchronousNames) {
    try {
      preserveOriginal();
      SortedMap<String, String> values = wanted(dynamic, synchronousNames);
      boolean configured = !method.recoveryConf().isEmpty();
      boolean keep = method.keepExistingRecoveryConf();
      if (configured || keep) {
        values.putAll(RecoveryParameters.ofBootstrap(method.recoveryConf()));
      }
      if (configured || !keep) {
        DataDirectory data = new DataDirectory(directory);
        data.writeStandbySignal(false);
        data.writeRecoverySignal(configured);
      }
      if (!keep) {
        removeOverrides(synchronousNames);
      }
      writeMain(values);
      writeRules(settings.hostRules(), dynamic.postgresql().hba());
      writeRules(settings.userRules(), dynamic.postgresql().ident());
    } catch (IOException e) {
      throw FileFailure.of("write the PostgreSQL configuration", e);
    }
  }

  private boolean writeMain(SortedMap<String, String> values) throws IOException {
    String include = folder.custom().orElse(String.valueOf(folder.base().getFileName()));
    written = refused.omitRejectedFrom(values);
    String defaults =
        values.containsKey("primary_conninfo") ? FileSystemSync.ofStandby(majorVersion()) : "";
    return folder.write(folder.main(), ServerParameters.text(include, written, defaults));
  }

  @Override
  public boolean omitRejected(List<String> commandLine) {
    try {
      return refused.find(written, commandLine) && writeMain(written);
    } catch (IOException e) {
      throw FileFailure.of("write the PostgreSQL configuration", e);
    }
  }

  /** ISO 8859-1 keeps every byte: values may be in any database encoding. */
  private boolean removeOverrides(Optional<String> synchronousNames) throws IOException {
    Path autoConf = directory.resolve("postgresql.auto.conf");
    if (!Files.exists(autoConf)) {
      return false;
    }
    String kept =
        RecoveryParameters.dropFrom(
            Files.readString(autoConf, StandardCharsets.ISO_8859_1),
            synchronousNames.isPresent() ? Set.of("synchronous_standby_names") : Set.of());
    return replace(autoConf, kept.getBytes(StandardCharsets.ISO_8859_1));
  }

  private void preserveOriginal() throws IOException {
    if (folder.custom().isEmpty()) {
      original.keepBase();
    }
    original.restore();
  }

  @Override
  public List<String> commandLine(DynamicSettings dynamic, Optional<ControlData> control) {
    ServerParameters.CommandLine wanted = onCommandLine(dynamic);
    return control
        .map(data -> ServerParameters.ofReplica(wanted, data.lines()))
        .orElse(wanted)
        .arguments(folder.main());
  }

  @Override
  public List<String> forRewind() {
    return Stream.concat(
            locationForRewind().stream(), FileSystemSync.forRewind(majorVersion()).stream())
        .toList();
  }

  /**
   * pg_rewind starts the server of a crashed target and expects its configuration in the data
   * directory. Before PostgreSQL 15 no other path can be given; an empty file is enough.
   */
  private List<String> locationForRewind() {
    if (settings.isConfiguredInData()) {
      return List.of();
    }
    if (majorVersion() >= 15) {
      return List.of("--config-file=" + folder.main());
    }
    try {
      replace(directory.resolve("postgresql.conf"), new byte[0]);
    } catch (IOException e) {
      throw FileFailure.of("write postgresql.conf for pg_rewind", e);
    }
    return List.of();
  }

  @Override
  public SortedMap<String, String> wanted(
      DynamicSettings dynamic, Optional<String> synchronousNames) {
    SortedMap<String, String> wanted = new TreeMap<>(onCommandLine(dynamic).values());
    wanted.putAll(
        ServerParameters.inFile(
            dynamic.postgresql().parameters(),
            settings.hostRules(),
            settings.userRules(),
            synchronousNames));
    if (!dynamic.logicalSlots().isEmpty()) {
      // Otherwise the primary removes catalog rows that logical slots on a replica still need. Set
      // on a primary too, since it may become a replica.
      wanted.put("hot_standby_feedback", "on");
    }
    return refused.omitRejectedFrom(wanted);
  }

  @Override
  public List<Path> socketLocks(Optional<String> directories) {
    return SocketDirectory.lockFiles(directories, settings.address().port());
  }

  @Override
  public Optional<String> missingCustomFile() {
    return folder.missingCustom().map(String::valueOf);
  }

  private ServerParameters.CommandLine onCommandLine(DynamicSettings dynamic) {
    var listen =
        new ListenAddress(
            List.of(settings.address().listenAddresses().split(",", -1)),
            settings.address().port());
    return ServerParameters.commandLine(
        dynamic.postgresql().parameters(), listen, settings.scope());
  }

  private Map<String, String> recovery(
      DynamicSettings dynamic, Optional<Upstream> upstream, Predicate<String> isIncluded) {
    ServerSettings.User user = settings.logins().replication();
    SortedMap<String, String> options = new TreeMap<>(user.connection());
    if (upstream.isPresent() && !isConfigured(dynamic, isIncluded, "wal_sender_timeout")) {
      ConnectionStrings.endSilentSender(options);
    }
    return RecoveryParameters.of(
        dynamic,
        upstream.map(each ->
            new RecoveryParameters.Source(new HostAndPort(each.host(), each.port()), each.slot())),
        new ServerUser(Optional.of(user.name()), user.password(), options),
        settings.logins().pgpass(),
        upstream.map(each -> each.applicationName(settings.name())).orElse(settings.name()),
        settings.logins().database(),
        majorVersion());
  }

  private Path included() {
    return folder.custom().map(folder.main()::resolveSibling).orElse(folder.base());
  }

  private boolean isConfigured(DynamicSettings dynamic, Predicate<String> isIncluded, String name) {
    return dynamic.postgresql().parameters().keySet().stream().anyMatch(name::equalsIgnoreCase)
        || isIncluded.test(name)
        || IncludedFiles.parameters(directory.resolve("postgresql.auto.conf")).test(name);
  }

  private int majorVersion() {
    return new DataDirectory(directory).majorVersion();
  }

  /** Writes the password file, with one line for each host. */
  public static void writePassword(
      Path file, ServerSettings.User user, List<String> hosts, int port) {
    var lines = new StringBuilder();
    for (String host : hosts) {
      var server = new HostAndPort(host, port);
      lines
          .append(ConnectionStrings.passwordLine(server, user.name(), user.password().orElse("")))
          .append('\n');
    }
    try {
      replace(file, lines.toString().getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw FileFailure.of("write password file " + file, e);
    }
  }

  private boolean writeRules(Path file, List<String> lines) throws IOException {
    return !lines.isEmpty() && folder.write(file, ServerParameters.text(lines));
  }

  /** Replaces a file that only its owner may read; returns whether its content changed. */
  static boolean replace(Path file, byte[] text) throws IOException {
    return replace(file, text, "rw-------");
  }

  /** Without fsync: the HA loop writes these files, and must not wait for a slow disk. */
  static boolean replace(Path file, byte[] text, String permissions) throws IOException {
    if (Files.exists(file) && Arrays.equals(Files.readAllBytes(file), text)) {
      return false;
    }
    AtomicFile.writeWithoutFsync(file, text, PosixFilePermissions.fromString(permissions));
    return true;
  }
}
