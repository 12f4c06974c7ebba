package dev.ordeal.live.existing;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Decides whether the agents' store could survive a fault. */
final class StoreHealth {
  private static final Duration LIMIT = Duration.ofSeconds(5);

  private StoreHealth() {}

  /** Agents do not notice a failed member while the others have a quorum. */
  static Optional<String> ofMembers(List<String> urls) {
    for (String url : urls) {
      var server = new PatroniApi(url);
      try {
        int status = server.service().get(url.substring(server.url().length()), LIMIT).status();
        if (status != HttpURLConnection.HTTP_OK) {
          return Optional.of(
              "the store's member at %s answers with status %d".formatted(url, status));
        }
      } catch (IOException e) {
        return Optional.of(
            "could not read the store's health at %s: %s".formatted(url, e.getMessage()));
      }
    }
    return Optional.empty();
  }

  /**
   * @param status an agent's answer to {@code /patroni}
   * @param dynamic its answer to {@code /config}
   * @param nowSeconds by the clock of its host
   */
  static Optional<String> seenBy(
      String member, JsonNode status, JsonNode dynamic, long nowSeconds) {
    if (!status.path("dcs_last_seen").isNumber()) {
      return Optional.of(member + " does not report when it last reached the store");
    }
    long age = nowSeconds - status.path("dcs_last_seen").asLong();
    return Optional.of("%s has not reached the store for %d s".formatted(member, age))
        .filter(_ ->
            age
                > dynamic.path("loop_wait").asDouble(10)
                    + dynamic.path("retry_timeout").asDouble(10));
  }
}
