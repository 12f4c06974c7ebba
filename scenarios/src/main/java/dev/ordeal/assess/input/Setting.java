package dev.ordeal.assess.input;

import dev.ordeal.environment.plan.DynamicConfiguration;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * A new value that an assessment advises for one setting.
 *
 * @param name in {@code place}; nested keys are joined by dots
 * @param environmentKey the same setting in an environment file; blank if there is none
 */
public record Setting(
    Place place, String name, String value, String environmentKey, String environmentValue) {
  /** Replaces HAProxy's health check by one that asks the agent. */
  public static final Setting AGENT_CHECK =
      new Setting(Place.HAPROXY, "option httpchk", "GET /primary", "proxy.check", "http");

  /** Raises each lower {@code maxconn} of HAProxy, except those of servers. */
  public static final Setting CONNECTION_LIMIT =
      new Setting(Place.HAPROXY, "maxconn", "2000", "proxy.maximum-connections", "2000");

  static final String SERVER_PORT = "server port";
  static final String TIMEOUT = "timeout ";
  private static final String PARAMETERS = "postgresql.parameters.";

  public enum Place {
    DYNAMIC,
    /** Each node's {@code patroni.yml}. */
    LOCAL,
    /** A key in the files of Patroni; the value is its new name. */
    KEY_NAME,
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
              name.startsWith(PARAMETERS) ? name : "agent.configuration." + name,
              text);
    };
  }

  /** A key of each {@code patroni.yml}, such as {@code watchdog.mode}. */
  public static Setting local(String name, Object value) {
    return new Setting(Place.LOCAL, name, value.toString(), "", "");
  }

  /**
   * Gives a key another name, in each file of Patroni that has it.
   *
   * @param path from the top of the file, such as {@code bootstrap.dcs.loop_wiat}
   * @param key the new last part, such as {@code loop_wait}
   */
  public static Setting rename(String path, String key) {
    return new Setting(Place.KEY_NAME, path, key, "", "");
  }

  /** An option of all of HAProxy's servers for writes that has no value, such as {@code check}. */
  public static Setting server(String option) {
    return server(option, "");
  }

  /** An option of all of HAProxy's servers for writes, with its value as HAProxy reads it. */
  public static Setting server(String option, Object value) {
    String text = value.toString();
    return switch (option) {
      case "rise", "fall" -> server(option, text, option, text);
      case "inter" -> server(option, text, "check-interval", withUnit(text));
      case "fastinter" -> server(option, text, "interval-while-changing", withUnit(text));
      case "downinter" -> server(option, text, "interval-while-down", withUnit(text));
      case "on-marked-down" -> server(option, text, "shutdown-sessions", "on");
      default -> new Setting(Place.HAPROXY, option, text, "", "");
    };
  }

  /** The port in the addresses of HAProxy's servers for writes. */
  public static Setting serverPort(int port) {
    return server(SERVER_PORT, port);
  }

  /** HAProxy's {@code timeout NAME} for the sessions that write, and for no other service. */
  public static Setting timeout(String name, String value) {
    return switch (name) {
      case "check", "connect" -> server(TIMEOUT + name, value, name + "-timeout", withUnit(value));
      case "client", "server" -> server(TIMEOUT + name, value, "idle-timeout", withUnit(value));
      default -> server(TIMEOUT + name, value);
    };
  }

  private static String withUnit(String time) {
    return time.matches("\\d+") ? time + "ms" : time;
  }

  /** An option of HAProxy's servers for writes, and its key below {@code proxy}. */
  public static Setting server(String option, String value, String key, String keyValue) {
    return new Setting(Place.HAPROXY, option, value, "proxy." + key, keyValue);
  }

  public static Setting topology(String key, Object value) {
    return new Setting(Place.TOPOLOGY, key, value.toString(), key, value.toString());
  }

  /** The path of a renamed key afterwards. */
  String newPath() {
    return name.substring(0, name.length() - keys(name).getLast().length()) + value;
  }

  /** The keys of a path. The name of a parameter is one key, even if it has dots. */
  static List<String> keys(String path) {
    int found = path.indexOf(PARAMETERS);
    int parents = found < 0 ? -1 : path.substring(0, found).split("\\.", -1).length + 2;
    return List.of(path.split("\\.", parents));
  }

  /** A value as a scalar of YAML. */
  static String yaml(String value) {
    return value.matches("-?[\\w./][\\w./-]*") ? value : StringNode.valueOf(value).toString();
  }

  /** Sets a path of keys to a scalar, as YAML reads it. */
  static void put(ObjectNode root, String path, String value) {
    List<String> keys = keys(path);
    parent(root, keys)
        .set(keys.getLast(), JsonMapper.shared().valueToTree(DynamicConfiguration.scalar(value)));
  }

  /** The mapping for the last of {@code keys}, which is created if necessary. */
  static ObjectNode parent(ObjectNode root, List<String> keys) {
    ObjectNode parent = root;
    for (String key : keys.subList(0, keys.size() - 1)) {
      parent = parent.get(key) instanceof ObjectNode inner ? inner : parent.putObject(key);
    }
    return parent;
  }
}
