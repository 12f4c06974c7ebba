package dev.ordeal.live.inspection;

import dev.ordeal.live.network.Endpoint;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A service of a Compose copy, seen from inside its container. Addresses, processes, sockets and
 * environments are those at the time of the inspection. Files and names are read when they are
 * first asked for, which takes one call to the engine and throws {@link
 * dev.ordeal.environment.EnvironmentFailed} if the container has ended.
 */
public interface RunningService {
  /** Its name in the Compose file. */
  String name();

  /** Its IPv4 addresses, without those of the loopback interface. */
  List<String> addresses();

  /** In the order of their IDs. */
  List<RunningProcess> processes();

  /** The TCP sockets on which its own processes listen, in the order of their ports. */
  List<Listener> listeners();

  /** The established TCP connections of its own processes, in both directions. */
  List<Connection> connections();

  /** The variables with which the engine started the container. */
  Map<String, String> variables();

  /**
   * The variables with which {@code process} was started. Empty or incomplete for a process that
   * has overwritten them with its title, as the children of a postmaster do.
   */
  Map<String, String> environment(RunningProcess process);

  /**
   * The first megabyte of a regular file; empty if there is none.
   *
   * @param path in the container; a relative one starts at the working directory of {@code process}
   */
  Optional<byte[]> bytes(RunningProcess process, String path);

  /** The names of the regular files in a folder, sorted; empty if {@code path} is no folder. */
  Optional<List<String>> folder(RunningProcess process, String path);

  /** The IPv4 addresses to which the service resolves a host name or an address. */
  List<String> resolve(String host);

  /** As {@link #bytes}, as text. */
  default Optional<String> file(RunningProcess process, String path) {
    return bytes(process, path).map(content -> new String(content, StandardCharsets.UTF_8));
  }

  /** The oldest process that runs {@code program}. */
  default Optional<RunningProcess> process(String program) {
    return processes().stream().filter(each -> each.program().equals(program)).findFirst();
  }

  /**
   * @param local its address is {@link #ANY} for all addresses, also those of IPv6
   * @param process the oldest of those that share the socket
   */
  record Listener(Endpoint local, RunningProcess process) {
    public static final String ANY = "0.0.0.0";

    public int port() {
      return local.port();
    }

    /** Whether only the service itself can connect. */
    public boolean isLoopback() {
      return local.address().startsWith("127.");
    }
  }

  /** Mapped IPv6 addresses are given as IPv4, and {@code ::1} as {@code 127.0.0.1}. */
  record Connection(Endpoint local, Endpoint remote, RunningProcess process) {}
}
