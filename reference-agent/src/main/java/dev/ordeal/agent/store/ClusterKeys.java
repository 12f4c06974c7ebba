package dev.ordeal.agent.store;

/**
 * Builds the keys of one cluster.
 *
 * @param prefix with a trailing slash
 */
public record ClusterKeys(String prefix) {
  public static final String MEMBERS = "members/";
  static final String RENEWED = "renewed";
  static final String EPOCH = "epoch";
  static final String UNFENCED = "unfenced";

  /** Uses the prefix {@code /<namespace>/<scope>/} without repeated slashes. */
  public static ClusterKeys of(String namespace, String scope) {
    return new ClusterKeys(("/" + namespace + "/" + scope + "/").replaceAll("/+", "/"));
  }

  public String key(String name) {
    return prefix + name;
  }
}
