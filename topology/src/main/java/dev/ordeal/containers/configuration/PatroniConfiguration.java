package dev.ordeal.containers.configuration;

import dev.ordeal.containers.addresses.Subnet;
import dev.ordeal.environment.DynamicConfiguration;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.names.NodeName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;

/**
 * The local configuration of one Patroni, passed in one environment variable. It has no users and
 * passwords: the image's start script reads them from a file.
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

  /** The value of PATRONI_CONFIGURATION, as YAML. */
  public static String of(EnvironmentPlan plan, NodeName node, Subnet subnet) {
    Map<String, Object> root = new LinkedHashMap<>();
    root.put("scope", scope(plan));
    root.put("name", node.value());
    root.put(
        "restapi",
        Map.of(
            "listen",
            "0.0.0.0:" + ServicePorts.REST,
            "connect_address",
            node + ":" + ServicePorts.REST));
    root.putAll(plan.store().kind().agentConfiguration(plan.store().members()));
    root.put("postgresql", postgresql(node, subnet));
    Map<String, Object> tags = new LinkedHashMap<>();
    plan.agent()
        .tagsOf(node)
        .forEach((tag, value) -> tags.put(tag, DynamicConfiguration.scalar(value)));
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

  private static Map<String, Object> postgresql(NodeName node, Subnet subnet) {
    Map<String, Object> postgresql = new LinkedHashMap<>();
    postgresql.put("listen", "0.0.0.0:" + ServicePorts.POSTGRESQL);
    postgresql.put("connect_address", node + ":" + ServicePorts.POSTGRESQL);
    postgresql.put("data_dir", DATA);
    postgresql.put("bin_dir", "/usr/lib/postgresql/bin");
    postgresql.put("pgpass", "/var/lib/postgresql/pgpass");
    // The log must show which replica began to stream, and when: it is part of the evidence.
    postgresql.put(
        "parameters", Map.of("unix_socket_directories", "/tmp", "log_replication_commands", "on"));
    postgresql.put(
        "pg_hba",
        List.of(
            "local all all scram-sha-256",
            "host all all 127.0.0.1/32 scram-sha-256",
            "host replication replicator 127.0.0.1/32 scram-sha-256",
            "host all all " + subnet.cidr() + " scram-sha-256",
            "host replication replicator " + subnet.cidr() + " scram-sha-256"));
    return postgresql;
  }
}
