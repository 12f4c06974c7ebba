package dev.ordeal.simulation.agent;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.simulation.postgres.SimulatedServer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** Writes the server's configuration files and reloads them. */
final class SimulatedServerConfiguration {
  private static final Set<String> NEEDS_RESTART =
      Set.of(
          "max_connections",
          "max_locks_per_transaction",
          "max_prepared_transactions",
          "max_replication_slots",
          "max_wal_senders",
          "max_worker_processes",
          "shared_buffers",
          "wal_level",
          "wal_log_hints");

  private final SimulatedServer server;
  private DynamicSettings dynamic = DynamicSettings.DEFAULTS;
  private Optional<String> synchronousNames = Optional.empty();

  SimulatedServerConfiguration(SimulatedServer server) {
    this.server = server;
  }

  /** The dynamic settings in force. */
  DynamicSettings dynamic() {
    return dynamic;
  }

  void configure(DynamicSettings settings) {
    dynamic = settings;
    if (server.data().hasCluster() && server.isAlive()) {
      synchronousNames =
          synchronousNames.or(() -> Optional.of(server.data().files().synchronousNames()));
      follow(server.data().files().upstream());
    }
  }

  void setSynchronousNames(String names) {
    synchronousNames = Optional.of(names);
    follow(server.data().files().upstream());
  }

  /** Writes the upstream of the server, and reloads the files if any has changed. */
  void follow(Optional<Upstream> upstream) {
    if (write(upstream) && server.isAlive()) {
      server.reload();
    }
  }

  /** Writes all files without a reload; returns whether any has changed. */
  boolean write(Optional<Upstream> upstream) {
    String names = dynamic.isSynchronous() ? synchronousNames.orElse("") : "";
    return server.data().files().write(dynamic.postgresql().parameters(), upstream, names);
  }

  /** The changed parameters that need a restart, with their old and new values. */
  Map<String, Map<String, String>> pendingRestart() {
    Map<String, Map<String, String>> pending = new LinkedHashMap<>();
    if (server.isAlive()) {
      SortedMap<String, String> old = server.startedWith();
      dynamic
          .postgresql()
          .parameters()
          .forEach((parameter, now) -> {
            String before = old.getOrDefault(parameter, "?");
            if (!before.equals(now) && NEEDS_RESTART.contains(parameter)) {
              Map<String, String> change = new LinkedHashMap<>();
              change.put("old_value", before);
              change.put("new_value", now);
              pending.put(parameter, change);
            }
          });
    }
    return pending;
  }
}
