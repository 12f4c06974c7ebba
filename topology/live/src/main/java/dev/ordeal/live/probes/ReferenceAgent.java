package dev.ordeal.live.probes;

import dev.ordeal.environment.plan.EffectiveSettings.AgentTimes;
import dev.ordeal.live.network.HttpService;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The differences between the REST APIs of the reference agent and of Patroni that the probes have
 * to know.
 */
public final class ReferenceAgent {
  private static final Duration LEAST_TTL = Duration.ofSeconds(2);
  private static final Duration LEAST_TIME = Duration.ofMillis(500);

  private ReferenceAgent() {}

  /**
   * Whether it gave this answer to {@code GET /patroni}. Either sign suffices: {@code
   * server_tokens} can replace the header, and the record is absent until there has been a leader.
   */
  public static boolean gave(HttpService.Response status) {
    return status.header("Server").equals(Optional.of("ordeal-reference-agent"))
        || gave(JsonMapper.shared().readTree(status.body()));
  }

  /** The same by the body alone. */
  public static boolean gave(JsonNode status) {
    return status.has("cluster_record");
  }

  /**
   * The times that it uses for configured ones, unless Patroni is among the members. It follows
   * Patroni's rules, but has lower minimums and keeps fractions of a second.
   */
  public static AgentTimes adjusted(AgentTimes written) {
    Duration ttl = longer(Duration.ofSeconds(written.timeToLive().toSeconds()), LEAST_TTL);
    Duration loop = longer(written.loopWait(), LEAST_TIME);
    Duration shortestLoop = shorter(loop, Duration.ofSeconds(1));
    Duration retry =
        shorter(longer(written.retryTimeout(), LEAST_TIME), ttl.minus(shortestLoop).dividedBy(2));
    return new AgentTimes(
        ttl, shorter(loop, ttl.minus(retry.multipliedBy(2))), retry, written.fastFailover());
  }

  private static Duration longer(Duration one, Duration other) {
    return Collections.max(List.of(one, other));
  }

  private static Duration shorter(Duration one, Duration other) {
    return Collections.min(List.of(one, other));
  }
}
