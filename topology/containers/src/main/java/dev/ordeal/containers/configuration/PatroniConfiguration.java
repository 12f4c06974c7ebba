package dev.ordeal.containers.configuration;

import dev.ordeal.containers.addresses.Subnet;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.environment.plan.DynamicConfiguration;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.PoolerPlan;
import dev.ordeal.live.security.Secrets;
import dev.ordeal.names.NodeName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;

/**
 * The local configuration of one Patroni, passed in one environment variable. It has no PostgreSQL
 * users and passwords: the image's start script reads them from a file.
 */
public final class PatroniConfiguration {
  private static final String DATA = "/var/lib/postgresql/data/pgdata";

  private PatroniConfiguration() {}

  /** The name of the cluster in the store: the environment's. */
  public static String scope(EnvironmentPlan plan) {
    return plan.name();
  }

  /** The prefix of the cluster's keys in the store, with a slash at its end. */
  public static String prefix(EnvironmentPlan plan) {
    return "/service/" + scope(plan) + "/";
  }

  /**
   * The value of PATRONI_CONFIGURATION, as YAML.
   *
   * @param storeLogin further settings for the store's section
   */
  public static String of(
      EnvironmentPlan plan, NodeName node, Subnet subnet, Map<String, Object> storeLogin) {
    Optional<ConnectionSecurity.Tls> tls = plan.security().tls();
    Map<String, Object> root = new LinkedHashMap<>();
    root.put("scope", scope(plan));
    root.put("name", node.value());
    root.put("restapi", restApi(node, tls));
    plan.store()
        .kind()
        .agentConfiguration(plan.store().members())
        .forEach((name, hosts) -> {
          Map<String, Object> section = new TreeMap<>(hosts);
          section.putAll(storeLogin);
          tls.ifPresent(_ -> section.putAll(files("cacert", "cert", "key")));
          root.put(name, section);
        });
    tls.ifPresent(_ -> root.put("ctl", files("cacert", "certfile", "keyfile")));
    root.put("postgresql", postgresql(plan, node, subnet));
    if (plan.frontPooler().filter(pooler -> !pooler.isNeverPaused()).isPresent()) {
      String port = ":" + ServicePorts.PROXY_PRIMARY;
      root.put(
          "pgbouncer",
          new TreeMap<>(
              Map.of(
                  "hosts",
                  PoolerPlan.MEMBER + port,
                  "route",
                  plan.proxyNames().getFirst() + port)));
    }
    Map<String, Object> tags = plan.agent().typedTagsOf(node);
    if (!tags.isEmpty()) {
      root.put("tags", tags);
    }
    return new Dump(DumpSettings.builder().setDefaultFlowStyle(FlowStyle.BLOCK).build())
        .dumpToString(root);
  }

  /**
   * The key {@code config} in the store. Ordeal writes it before the agents start, because nodes
   * that start from a template data directory never run the bootstrap that would write it.
   */
  public static Map<String, Object> dynamic(EnvironmentPlan plan) {
    Map<String, Object> parameters = new LinkedHashMap<>();
    parameters.put("wal_level", "replica");
    parameters.put("hot_standby", "on");
    parameters.put("wal_log_hints", "on");
    parameters.put("max_connections", 200);
    parameters.put("max_wal_size", "256MB");
    parameters.put("fsync", "on");
    parameters.put("shared_buffers", "32MB");
    parameters.put("wal_keep_size", "32MB");
    // Each timeline has its own file for the WAL segment in which it begins. None can be removed
    // before the WAL is two segments further, which takes half an hour when there are few writes.
    parameters.put("archive_timeout", "5min");
    return DynamicConfiguration.of(plan, parameters);
  }

  private static Map<String, Object> restApi(NodeName node, Optional<ConnectionSecurity.Tls> tls) {
    Map<String, Object> api = new TreeMap<>();
    api.put("listen", "0.0.0.0:" + ServicePorts.REST);
    api.put("connect_address", node + ":" + ServicePorts.REST);
    tls.ifPresent(settings -> {
      api.putAll(files("cafile", "certfile", "keyfile"));
      api.put("verify_client", settings.clientCertificates() ? "required" : "none");
    });
    return api;
  }

  /** The member's TLS files, under the names that a section gives them. */
  private static Map<String, Object> files(String authority, String certificate, String key) {
    return new TreeMap<>(
        Map.of(
            authority,
            Secrets.AUTHORITY_FILE,
            certificate,
            Secrets.MEMBER_FILE,
            key,
            Secrets.MEMBER_FILE));
  }

  private static Map<String, Object> postgresql(
      EnvironmentPlan plan, NodeName node, Subnet subnet) {
    boolean hasTls = plan.security().tls().isPresent();
    Map<String, Object> postgresql = new LinkedHashMap<>();
    postgresql.put("listen", "0.0.0.0:" + ServicePorts.POSTGRESQL);
    postgresql.put("connect_address", node + ":" + ServicePorts.POSTGRESQL);
    postgresql.put("data_dir", DATA);
    postgresql.put("bin_dir", "/usr/lib/postgresql/bin");
    postgresql.put("pgpass", "/var/lib/postgresql/pgpass");
    // The log must show which replica began to stream, and when: it is part of the evidence.
    Map<String, Object> parameters =
        new TreeMap<>(Map.of("unix_socket_directories", "/tmp", "log_replication_commands", "on"));
    postgresql.put("parameters", parameters);
    String host = hasTls ? "hostssl" : "host";
    postgresql.put(
        "pg_hba",
        List.of(
            "local all all scram-sha-256",
            host + " all all 127.0.0.1/32 scram-sha-256",
            host + " replication replicator 127.0.0.1/32 scram-sha-256",
            host + " all all " + subnet.cidr() + " scram-sha-256",
            host + " replication replicator " + subnet.cidr() + " scram-sha-256"));
    if (hasTls) {
      parameters.put("ssl", "on");
      parameters.putAll(files("ssl_ca_file", "ssl_cert_file", "ssl_key_file"));
      Map<String, Object> users = new TreeMap<>();
      for (String user : List.of("superuser", "replication", "rewind")) {
        users.put(
            user,
            new TreeMap<>(Map.of("sslmode", "verify-full", "sslrootcert", Secrets.AUTHORITY_FILE)));
      }
      postgresql.put("authentication", users);
    }
    if (plan.hasArchive()) {
      postgresql.put("recovery_conf", Map.of("restore_command", "wal-archive get %f %p"));
    }
    if (plan.pooler().filter(PoolerPlan::restartsOnRoleChange).isPresent()) {
      postgresql.put("callbacks", Map.of("on_role_change", "/usr/local/bin/start-pooler"));
    }
    return postgresql;
  }
}
