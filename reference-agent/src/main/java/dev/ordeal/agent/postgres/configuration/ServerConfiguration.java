package dev.ordeal.agent.postgres.configuration;

import dev.ordeal.agent.configuration.CustomMethod;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.policy.synchronous.SynchronousNames;
import dev.ordeal.agent.postgres.storage.ControlData;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The desired configuration of the server: dynamic settings, upstream and synchronous standbys. It
 * reaches the server by files and command-line arguments. Writes are synchronized because several
 * tasks write the files: the HA loop and those that start, promote or re-point the server.
 */
public final class ServerConfiguration {
  private final ConfigurationWriter files;

  private volatile DynamicSettings dynamic = DynamicSettings.DEFAULTS;
  private volatile Optional<Upstream> upstream = Optional.empty();
  private volatile Optional<String> synchronousNames = Optional.empty();
  private volatile boolean upstreamIsKnown;
  private volatile NamesInFile namesInFile = NamesInFile.UNKNOWN;
  private volatile Map<Long, NamesInFile> namesAtLaunch = Map.of();

  /** A previous agent may have ended between writing the files and the reload. */
  private volatile boolean unread = true;

  /** The inputs of the last complete write; empty if the files may differ from any. */
  private volatile Optional<Inputs> written = Optional.empty();

  private final AtomicInteger archiveSuspensions = new AtomicInteger();

  private record Inputs(
      DynamicSettings settings, Optional<Upstream> upstream, Optional<String> names) {}

  public ServerConfiguration(ConfigurationWriter files) {
    this.files = files;
  }

  public DynamicSettings dynamic() {
    return dynamic;
  }

  public void use(DynamicSettings fresh) {
    dynamic = fresh;
  }

  /** Writes an empty {@code restore_command} until the matching {@link #resumeArchive}. */
  public void suspendArchive() {
    archiveSuspensions.incrementAndGet();
  }

  public void resumeArchive() {
    archiveSuspensions.decrementAndGet();
  }

  public Optional<Upstream> upstream() {
    return upstream;
  }

  /**
   * @param source empty for a primary and for a replica without an upstream
   */
  public void streamFrom(Optional<Upstream> source) {
    upstream = source;
    upstreamIsKnown = true;
  }

  /** Records that an adopted standby has no upstream, unless one has been set meanwhile. */
  public void adoptWithoutUpstream() {
    upstreamIsKnown = true;
  }

  /** Only used in synchronous mode; otherwise the user sets the parameter. */
  public void useSynchronousNames(String names) {
    synchronousNames = Optional.of(names);
  }

  /**
   * Adopts the running server's value, which a previous agent may have set, until a new one is set.
   */
  public void adoptSynchronousNames(String names) {
    if (synchronousNames.isEmpty()) {
      synchronousNames = Optional.of(names);
    }
  }

  /**
   * Whether the synchronous standbys of a running server are known; a new agent has to query them.
   */
  public boolean knowsSynchronousNames() {
    return !dynamic.isSynchronous() || synchronousNames.isPresent();
  }

  public NamesInFile namesInFile() {
    return namesInFile;
  }

  /** Whether the upstream has been set since this agent started. */
  public boolean knowsUpstream() {
    return upstreamIsKnown;
  }

  /** Whether the files differ from what is wanted, or the server has not read them; never waits. */
  public boolean isPending() {
    return unread || !written.equals(Optional.of(inputs()));
  }

  private Inputs inputs() {
    return new Inputs(
        archiveSuspensions.get() > 0 ? dynamic.withoutArchive() : dynamic,
        upstream,
        managedNames());
  }

  private Optional<String> managedNames() {
    return dynamic.isSynchronous() ? synchronousNames.or(() -> Optional.of("")) : Optional.empty();
  }

  /** A PostgreSQL parameter in the dynamic settings. */
  public Optional<String> parameter(String name) {
    return dynamic.postgresql().parameters().entrySet().stream()
        .filter(each -> each.getKey().equalsIgnoreCase(name))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  /** {@code unix_socket_directories}. */
  public Optional<String> socketDirectories() {
    return parameter("unix_socket_directories");
  }

  /** The lock files of the server's sockets. */
  public List<Path> socketLocks() {
    return files.socketLocks(socketDirectories());
  }

  /** The file of {@code custom_conf}, if it does not exist. */
  public Optional<String> missingCustomFile() {
    return files.missingCustomFile();
  }

  /** All configured parameters, in the file or on the command line, except those for recovery. */
  public SortedMap<String, String> wanted() {
    return files.wanted(dynamic, managedNames());
  }

  /**
   * Arguments for {@code postgres}.
   *
   * @param control control data of a replica: some parameters must not be lower than on its primary
   */
  public List<String> commandLine(Optional<ControlData> control) {
    return files.commandLine(dynamic, control);
  }

  /** Arguments for pg_rewind that locate the configuration and select how it flushes files. */
  public List<String> forRewind() {
    return files.forRewind();
  }

  /**
   * Writes all files; returns whether the running server has to reload any.
   *
   * @param replica whether the server runs or starts as a replica
   */
  public synchronized boolean write(boolean replica) {
    if (replica && dynamic.isSynchronous() && dynamic.synchronous().strict()) {
      // It may be promoted before its checkpointer has reloaded other names.
      adoptSynchronousNames(SynchronousNames.NO_STANDBY.toString());
    }
    boolean before = unread;
    // If writing fails, some files may already have been replaced.
    unread = true;
    written = Optional.empty();
    Inputs wanted = inputs();
    namesInFile = namesInFile.writing(wanted.names);
    unread = files.write(wanted.settings, replica, wanted.upstream, wanted.names) || before;
    namesInFile = namesInFile.written();
    written = Optional.of(wanted);
    return unread;
  }

  /**
   * Omits the parameters with which the server has just failed to start; returns whether another
   * start may succeed.
   *
   * @param commandLine the arguments of that start
   */
  public synchronized boolean omitRejected(List<String> commandLine) {
    return files.omitRejected(commandLine);
  }

  /** The server is about to read all files, on a reload or a start. */
  public synchronized void markAsRead() {
    unread = false;
  }

  /** The server did not read the files after all. */
  public synchronized void markAsUnread() {
    unread = true;
  }

  /** Writes all files for the first start after a custom bootstrap method. */
  public synchronized void writeForRecovery(CustomMethod method) {
    written = Optional.empty();
    files.writeForRecovery(dynamic, method, managedNames());
  }

  /** The server is launched with the present file; {@code start} is the number of that start. */
  public void onLaunch(long start) {
    namesAtLaunch = Map.of(start, namesInFile);
  }

  /** Empty if the server was found running. */
  public Optional<NamesInFile> namesAtLaunch(long start) {
    return Optional.ofNullable(namesAtLaunch.get(start));
  }
}
