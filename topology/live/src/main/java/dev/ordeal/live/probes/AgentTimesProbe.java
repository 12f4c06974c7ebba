package dev.ordeal.live.probes;

import dev.ordeal.environment.configuration.PatroniTimes;
import dev.ordeal.environment.plan.EffectiveSettings.AgentTimes;
import dev.ordeal.live.network.HttpService;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Asks an agent for the times in effect. Its {@code /config} shows them as they were written, not
 * as the agent has adjusted them.
 *
 * @param patroni whether Patroni's rules apply, as they do if any member runs Patroni itself
 */
public record AgentTimesProbe(HttpService api, boolean patroni) {
  /** Patroni adjusts the times since version 3.2. */
  private static final String WITHOUT_ADJUSTMENT = "([012]|3\\.[01])(\\..*)?";

  /** Empty if the agent does not answer, or has no valid configuration. */
  public Optional<AgentTimes> read(Duration limit) {
    try {
      Optional<AgentTimes> written = configured(limit);
      if (written.isEmpty()) {
        return written;
      }
      HttpService.Response status = api.get("/patroni", limit);
      if (patroni) {
        return adjusts(status) ? written.map(AgentTimesProbe::adjusted) : written;
      }
      return ReferenceAgent.gave(status) ? written.map(ReferenceAgent::adjusted) : written;
    } catch (IOException | JacksonException e) {
      return Optional.empty();
    }
  }

  /** The times as they were written; empty as for {@link #read}. */
  public Optional<AgentTimes> configured(Duration limit) {
    try {
      HttpService.Response answer = api.get("/config", limit);
      JsonNode config = JsonMapper.shared().readTree(answer.body());
      if (answer.status() != HttpURLConnection.HTTP_OK || !config.isObject()) {
        return Optional.empty();
      }
      var written =
          new AgentTimes(
              time(config, "ttl", 30),
              time(config, "loop_wait", 10),
              time(config, "retry_timeout", 10));
      if (!patroni) {
        Map<String, String> keys = new TreeMap<>();
        config.forEachEntry((key, value) -> keys.put(key, value.toString()));
        return Optional.of(written.with(keys));
      }
      return Optional.of(written);
    } catch (IOException | JacksonException | NumberFormatException e) {
      return Optional.empty();
    }
  }

  private static boolean adjusts(HttpService.Response answer) {
    JsonNode status = JsonMapper.shared().readTree(answer.body());
    return !status.path("patroni").path("version").asString("").matches(WITHOUT_ADJUSTMENT);
  }

  /** Patroni takes numbers in strings too, and drops fractions. */
  private Duration time(JsonNode config, String key, int usual) {
    double seconds = config.has(key) ? Double.parseDouble(config.get(key).asString("")) : usual;
    return patroni
        ? Duration.ofSeconds((long) seconds)
        : Duration.ofMillis(Math.round(seconds * 1000));
  }

  private static AgentTimes adjusted(AgentTimes written) {
    PatroniTimes times =
        PatroniTimes.adjusted(
            written.timeToLive().toSeconds(),
            written.loopWait().toSeconds(),
            written.retryTimeout().toSeconds());
    return new AgentTimes(
        Duration.ofSeconds(times.ttl()),
        Duration.ofSeconds(times.loopWait()),
        Duration.ofSeconds(times.retryTimeout()));
  }
}
