package dev.ordeal.assess.input;

import dev.ordeal.environment.plan.DynamicConfiguration;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A new value that an assessment advises for one setting.
 *
 * @param name in {@code place}; nested keys are joined by dots
 * @param environmentKey the same setting in an environment file
 */
public record Setting(
    Place place, String name, String value, String environmentKey, String environmentValue) {
  /** Replaces HAProxy's health check by one that asks the agent. */
  public static final Setting AGENT_CHECK =
      new Setting(Place.HAPROXY, "option httpchk", "GET /primary", "proxy.check", "http");

  /** Raises each lower {@code maxconn} of HAProxy, except those of servers. */
  public static final Setting CONNECTION_LIMIT =
      new Setting(Place.HAPROXY, "maxconn", "2000", "proxy.maximum-connections", "2000");

  public enum Place {
    DYNAMIC,
    HAPROXY,
    /** The number of members, which no file of Patroni or HAProxy decides. */
    TOPOLOGY
  }

  /** A key of Patroni's dynamic configuration. */
  public static Setting dynamic(String name, Object value) {
    String text = value.toString();
    return switch (name) {
      case "ttl", "loop_wait", "retry_timeout" ->
          new Setting(Place.DYNAMIC, name, text, "agent." + name.replace('_', '-'), text + "s");
      case "synchronous_mode" ->
          new Setting(
              Place.DYNAMIC, name, text, "replication.mode", text.replace("true", "synchronous"));
      default ->
          new Setting(
              Place.DYNAMIC,
              name,
              text,
              name.startsWith("postgresql.parameters.") ? name : "agent.configuration." + name,
              text);
    };
  }

  /** An option of HAProxy's servers for writes, and its key below {@code proxy}. */
  public static Setting server(String option, String value, String key, String keyValue) {
    return new Setting(Place.HAPROXY, option, value, "proxy." + key, keyValue);
  }

  public static Setting topology(String key, Object value) {
    return new Setting(Place.TOPOLOGY, key, value.toString(), key, value.toString());
  }

  /** Sets a path of keys to a scalar, as YAML reads it. */
  static void put(ObjectNode root, String path, String value) {
    int dot = path.indexOf('.');
    if (dot < 0) {
      root.set(path, JsonMapper.shared().valueToTree(DynamicConfiguration.scalar(value)));
    } else {
      put(root.withObjectProperty(path.substring(0, dot)), path.substring(dot + 1), value);
    }
  }
}
