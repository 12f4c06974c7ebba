package dev.ordeal.simulation.delays;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.PropertyNamingStrategies.KebabCaseStrategy;
import tools.jackson.databind.annotation.JsonNaming;
import tools.jackson.databind.json.JsonMapper;

/**
 * The durations of operations on one class of machine. Files use the component names in kebab case.
 *
 * @param hop one-way latency of a link, in containers through Toxiproxy
 * @param local one-way latency between processes of one node
 * @param fsync of a small write
 * @param query one simple statement, without lock or commit waits
 * @param backendStart from connect to the end of the login
 * @param serverStart from the start of a cleanly stopped server until it accepts connections
 * @param crashRecovery the same for a server that was not stopped cleanly
 * @param promotion until a promoted server accepts writes
 * @param checkpoint writing one
 * @param reload until new settings are in force in every process
 * @param sessionEnd ending one session in a fast shutdown, before the shutdown checkpoint; the
 *     server itself takes as long again
 * @param stopImmediate an immediate shutdown
 * @param initdb creating a cluster
 * @param baseBackup copying a cluster
 * @param rewind running pg_rewind
 * @param tool running a short tool, for example pg_controldata
 * @param agentStart until an agent runs
 * @param agentStep the agent's own processing before a query or an action takes effect; includes
 *     CPU contention during a failure
 * @param agentStepAfterCrash the same after a crash of its server, when all clients reconnect at
 *     the same time
 * @param restAnswer an agent computing a REST response
 * @param storeStart until a store member runs
 * @param proxyStart until HAProxy runs
 */
@JsonNaming(KebabCaseStrategy.class)
public record Delays(
    Delay hop,
    Delay local,
    Delay fsync,
    Delay query,
    Delay backendStart,
    Delay serverStart,
    Delay crashRecovery,
    Delay promotion,
    Delay checkpoint,
    Delay reload,
    Delay sessionEnd,
    Delay stopImmediate,
    Delay initdb,
    Delay baseBackup,
    Delay rewind,
    Delay tool,
    Delay agentStart,
    Delay agentStep,
    Delay agentStepAfterCrash,
    Delay restAnswer,
    Delay storeStart,
    Delay proxyStart) {
  static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
          .build();

  /** The delays shipped with Ordeal. */
  public static Delays shipped() {
    return DelaysFile.shipped().microseconds();
  }

  /**
   * The delays of a map as {@link #byName} returns it.
   *
   * @throws IllegalArgumentException where one is missing
   */
  public static Delays of(Map<String, Delay> byName) {
    try {
      return JSON.convertValue(byName, Delays.class);
    } catch (JacksonException e) {
      throw new IllegalArgumentException("invalid delays: " + e.getOriginalMessage(), e);
    }
  }

  /** All delays by their names in a file. */
  public SequencedMap<String, Delay> byName() {
    return JSON.convertValue(this, new TypeReference<LinkedHashMap<String, Delay>>() {});
  }
}
