package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.values.ConfigurationLayer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;

/**
 * The files that {@code --generate-sample-config} and {@code --generate-config} write: known facts
 * about the machine, its server and the variables, and {@value #TO_DO} for the rest.
 */
public final class GeneratedConfiguration {
  /** Marks values that the user must fill in. */
  public static final String TO_DO = "#FIXME";

  /** Parameters of a single node, even if all servers agree on the others. */
  private static final Set<String> OF_THE_NODE =
      Set.of(
          "archive_command",
          "restore_command",
          "archive_cleanup_command",
          "recovery_end_command",
          "ssl_passphrase_command",
          "hba_file",
          "ident_file",
          "config_file");

  private static final Set<String> WITH_A_SETTING_OF_THEIR_OWN =
      Set.of("data_directory", "cluster_name", "port", "listen_addresses");

  private static final List<String> ORDER =
      Stream.of(
              List.of("scope", "namespace", "name", "log", "restapi", "ctl"),
              DcsSections.NAMES,
              List.of("bootstrap", "postgresql", "watchdog", "tags"))
          .flatMap(List::stream)
          .toList();

  private GeneratedConfiguration() {}

  /**
   * The machine that the file is for.
   *
   * @param name of the host
   * @param address at which other nodes reach it
   */
  public record Host(String name, String address) {}

  /**
   * A running server.
   *
   * @param parameters its configured parameters, and those that an agent must know
   * @param superuser its name and connection options
   * @param hba the lines of {@code pg_hba.conf}; none where the file is not the server's own
   * @param ident likewise of {@code pg_ident.conf}
   */
  public record RunningServer(
      Map<String, String> parameters,
      Map<String, String> superuser,
      String programs,
      List<String> hba,
      List<String> ident) {}

  /** A complete file for a new cluster. */
  public static String sample(Host host, Map<String, String> environment) {
    Map<String, Object> postgresql = postgresql(host);
    postgresql.put("parameters", map("password_encryption", "scram-sha-256"));
    postgresql.put(
        "pg_hba",
        List.of("host all all all scram-sha-256", "host replication replicator all scram-sha-256"));
    postgresql.put(
        "authentication",
        map(
            "superuser", user("postgres"),
            "replication", user("replicator"),
            "rewind", user("rewind_user")));
    Map<String, Object> shared = new LinkedHashMap<>();
    CommandLineParameter.ALL.forEach(each -> shared.put(each.name(), each.fallback()));
    shared.put(CommandLineParameter.WAL_KEEP_SIZE, CommandLineParameter.WAL_KEEP_SIZE_FALLBACK);
    return text(host, TO_DO, postgresql, shared, environment);
  }

  /** A complete file for a running server. */
  public static String of(RunningServer server, Host host, Map<String, String> environment) {
    Map<String, Object> own = new LinkedHashMap<>();
    Map<String, Object> shared = new LinkedHashMap<>();
    server
        .parameters()
        .forEach((name, value) -> {
          if (OF_THE_NODE.contains(name)) {
            own.put(name, value);
          } else if (!WITH_A_SETTING_OF_THEIR_OWN.contains(name)) {
            shared.put(name, value);
          }
        });
    String port = server.parameters().getOrDefault("port", "5432");
    Map<String, Object> postgresql = postgresql(host);
    postgresql.put("data_dir", server.parameters().getOrDefault("data_directory", TO_DO));
    postgresql.put("bin_dir", server.programs());
    postgresql.put("connect_address", host.address() + ":" + port);
    postgresql.put(
        "listen", server.parameters().getOrDefault("listen_addresses", "*") + ":" + port);
    postgresql.put(
        "authentication",
        map("superuser", new LinkedHashMap<>(server.superuser()), "replication", user(TO_DO)));
    postgresql.put("parameters", own);
    if (!server.hba().isEmpty()) {
      postgresql.put("pg_hba", server.hba());
    }
    if (!server.ident().isEmpty()) {
      postgresql.put("pg_ident", server.ident());
    }
    String cluster = server.parameters().getOrDefault("cluster_name", "");
    return text(host, cluster.isEmpty() ? TO_DO : cluster, postgresql, shared, environment);
  }

  private static Map<String, Object> postgresql(Host host) {
    return map(
        "data_dir",
        TO_DO,
        "bin_dir",
        "",
        "connect_address",
        host.address() + ":5432",
        "listen",
        host.address() + ":5432");
  }

  private static String text(
      Host host,
      String scope,
      Map<String, Object> postgresql,
      Map<String, Object> shared,
      Map<String, String> environment) {
    boolean hints =
        "on".equals(String.valueOf(shared.get("wal_log_hints")).toLowerCase(Locale.ROOT));
    Map<String, Object> dynamic =
        map(
            "loop_wait", 10,
            "retry_timeout", 10,
            "ttl", 30,
            "postgresql", map("use_slots", true, "use_pg_rewind", hints, "parameters", shared));
    Map<String, Object> whole =
        map(
            "scope", scope,
            "name", host.name(),
            "log", map("type", "plain", "level", "INFO", "traceback_level", "ERROR"),
            "restapi",
                map(
                    "connect_address", host.address() + ":8008",
                    "listen", host.address() + ":8008"),
            "bootstrap", map("dcs", dynamic),
            "postgresql", postgresql,
            "tags",
                map(
                    "failover_priority", 1,
                    "sync_priority", 1,
                    "noloadbalance", false,
                    "clonefrom", true,
                    "nostream", false));
    Map<String, Object> merged =
        new ConfigurationLayer(whole, Map.of()).under(EnvironmentLayer.of(environment)).values();
    if (DcsSections.NAMES.stream().noneMatch(merged::containsKey)) {
      merged.put(DcsSections.NAMES.getFirst(), map("hosts", TO_DO));
    }
    Map<String, Object> ordered = new LinkedHashMap<>();
    ORDER.stream().filter(merged::containsKey).forEach(key -> ordered.put(key, merged.get(key)));
    var settings = DumpSettings.builder().setDefaultFlowStyle(FlowStyle.BLOCK).build();
    return new Dump(settings).dumpToString(ordered);
  }

  private static Map<String, Object> user(String name) {
    return map("username", name, "password", TO_DO);
  }

  /** Keeps the order of the pairs. */
  private static Map<String, Object> map(Object... pairs) {
    Map<String, Object> map = new LinkedHashMap<>();
    for (int i = 0; i < pairs.length; i += 2) {
      map.put(String.valueOf(pairs[i]), pairs[i + 1]);
    }
    return map;
  }
}
