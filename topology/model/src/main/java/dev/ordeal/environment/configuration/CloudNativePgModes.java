package dev.ordeal.environment.configuration;

import tools.jackson.databind.JsonNode;

/** The replication that the {@code spec} of a CloudNativePG {@code Cluster} asks for. */
public final class CloudNativePgModes {
  private CloudNativePgModes() {}

  /** How many standbys must confirm a commit. */
  public static int standbys(JsonNode spec) {
    return spec.at("/postgresql/synchronous/number").asInt(spec.path("maxSyncReplicas").asInt(0));
  }

  /**
   * The keys {@code replication} and {@code agent} of an environment file. The older settings give
   * way when replicas fail.
   */
  public static String lines(JsonNode spec) {
    JsonNode synchronous = spec.at("/postgresql/synchronous");
    boolean isStrict =
        synchronous.isObject()
            && !synchronous.path("dataDurability").asString("").equals("preferred");
    String mode =
        standbys(spec) == 0
            ? "asynchronous"
            : (isStrict ? "strict" : "synchronous") + ", standbys: " + standbys(spec);
    return "replication: { mode: " + mode + " }\nagent: { kind: other }\n";
  }
}
