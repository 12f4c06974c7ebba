package dev.ordeal.simulation.ports;

import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.peers.PeerCalls;
import dev.ordeal.agent.postgres.configuration.ConfigurationWriter;
import dev.ordeal.agent.postgres.control.DataFiles;
import dev.ordeal.agent.postgres.control.LocalQueries;
import dev.ordeal.agent.postgres.control.ServerTools;
import dev.ordeal.agent.postgres.control.UpstreamQueries;
import dev.ordeal.agent.postgres.process.ServerProcess;
import dev.ordeal.agent.postgres.storage.WalFolder;
import java.io.IOException;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What can happen to the calls through each port: the failures that its real adapter reports, and
 * delays. The guardian's port is missing, since it only writes to shared memory.
 */
final class PortDisturbances {
  /** Throws the failure of a port, or returns the answer that stands for one. */
  interface Failure {
    @Nullable Object answer(String message);
  }

  /**
   * @param mayBlock false if the caller holds a monitor, under which the simulation cannot wait
   */
  record Possible(Optional<Failure> failure, boolean mayBlock) {}

  private static final Possible SLOW = new Possible(Optional.empty(), true);
  private static final Failure UNAVAILABLE = throwing(PortFailure.Unavailable::new);
  private static final Failure REFUSED = throwing(PortFailure.Refused::new);
  private static final Failure SQL = throwing(SQLException::new);
  private static final Failure FILE = throwing(IOException::new);
  private static final Failure NO_ANSWER = _ -> Optional.empty();

  private static final Map<Class<?>, Map<String, Possible>> PORTS = ports();

  private PortDisturbances() {}

  /** By the names of the methods. */
  static Map<String, Possible> of(Class<?> port) {
    return Objects.requireNonNull(PORTS.get(port), port::getName);
  }

  private static Map<Class<?>, Map<String, Possible>> ports() {
    Map<String, Possible> store = all(Dcs.class, _ -> true, slowOr(UNAVAILABLE));
    store.keySet().removeAll(List.of("capabilities", "useTiming", "watch"));
    Map<String, Possible> queries =
        all(LocalQueries.class, PortDisturbances::throwsAny, slowOr(SQL));
    queries.put("replayedTimeline", only(SQL));
    queries.put("answersNewConnection", SLOW);
    Map<String, Possible> wal = all(WalFolder.class, PortDisturbances::throwsAny, only(FILE));
    wal.put("removeFragments", slowOr(REFUSED));
    Map<String, Possible> files = named(slowOr(REFUSED), "writeStandbySignal", "keep");
    files.putAll(named(slowOr(NO_ANSWER), "control", "shutdownCheckpoint"));
    files.put("removePromoteSignal", SLOW);
    Map<String, Possible> process = named(SLOW, "start", "killAll");
    process.put("signal", slowOr(_ -> false));

    Map<Class<?>, Map<String, Possible>> ports = new LinkedHashMap<>();
    ports.put(Dcs.class, store);
    ports.put(PeerCalls.class, named(slowOr(NO_ANSWER), "get", "post"));
    ports.put(LocalQueries.class, queries);
    ports.put(
        UpstreamQueries.class,
        all(UpstreamQueries.class, PortDisturbances::throwsAny, slowOr(SQL)));
    ports.put(WalFolder.class, wal);
    ports.put(ConfigurationWriter.class, named(only(REFUSED), "write"));
    ports.put(DataFiles.class, files);
    ports.put(ServerProcess.class, process);
    ports.put(
        ServerTools.class,
        named(slowOr(REFUSED), "rewind", "copyFrom", "baseBackupFrom", "copyBeside"));
    return ports;
  }

  private static Map<String, Possible> named(Possible how, String... names) {
    Map<String, Possible> methods = new HashMap<>();
    Arrays.stream(names).forEach(name -> methods.put(name, how));
    return methods;
  }

  private static Map<String, Possible> all(Class<?> port, Predicate<Method> which, Possible how) {
    Map<String, Possible> methods = new HashMap<>();
    Arrays.stream(port.getMethods())
        .filter(which)
        .forEach(each -> methods.put(each.getName(), how));
    return methods;
  }

  private static boolean throwsAny(Method method) {
    return method.getExceptionTypes().length > 0;
  }

  private static Possible slowOr(Failure failure) {
    return new Possible(Optional.of(failure), true);
  }

  private static Possible only(Failure failure) {
    return new Possible(Optional.of(failure), false);
  }

  private static Failure throwing(Function<String, Exception> failure) {
    return message -> {
      throw InterceptedPort.unchecked(failure.apply(message));
    };
  }
}
