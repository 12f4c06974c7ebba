package dev.ordeal.agent.postgres.configuration;

import dev.ordeal.agent.configuration.CustomMethod;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.storage.ControlData;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** The port to the files and arguments that configure the server. */
public interface ConfigurationWriter {
  /**
   * Writes all files.
   *
   * @param upstream the server that a replica streams from
   * @param replica whether the server is one, or starts as one
   * @param synchronousNames value set by the agent; empty if the user sets it
   * @return whether any file changed
   */
  boolean write(
      DynamicSettings dynamic,
      boolean replica,
      Optional<Upstream> upstream,
      Optional<String> synchronousNames);

  /**
   * Writes all files for the first start after a custom bootstrap method. The server recovers as
   * the method configures and then accepts writes.
   */
  void writeForRecovery(
      DynamicSettings dynamic, CustomMethod method, Optional<String> synchronousNames);

  /**
   * Omits the parameters with which the server has just failed to start.
   *
   * @param commandLine the arguments of that start
   * @return whether a parameter was omitted, so that another start may succeed
   */
  boolean omitRejected(List<String> commandLine);

  /**
   * Arguments for {@code postgres}, which take precedence over ALTER SYSTEM.
   *
   * @param control pg_controldata's output, for a replica: some parameters must not be lower than
   *     on its primary
   */
  List<String> commandLine(DynamicSettings dynamic, Optional<ControlData> control);

  /** Arguments for pg_rewind that locate the configuration and select how it flushes files. */
  List<String> forRewind();

  /** All configured parameters, in the file or on the command line. */
  SortedMap<String, String> wanted(DynamicSettings dynamic, Optional<String> synchronousNames);

  /**
   * The lock files of the server's sockets.
   *
   * @param directories {@code unix_socket_directories}
   */
  List<Path> socketLocks(Optional<String> directories);

  /** The file of {@code custom_conf}, if it does not exist. */
  Optional<String> missingCustomFile();
}
