package dev.ordeal.agent.etcd;

/**
 * Builds the etcd keys of one cluster.
 *
 * @param prefix with a trailing slash
 */
record ClusterKeys(String prefix) {
  static final String MEMBERS = "members/";

  /** Uses the prefix {@code /<namespace>/<scope>/} without repeated slashes. */
  static ClusterKeys of(String namespace, String scope) {
    return new ClusterKeys(("/" + namespace + "/" + scope + "/").replaceAll("/+", "/"));
  }

  String key(String name) {
    return prefix + name;
  }
}
