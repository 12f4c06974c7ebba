package dev.ordeal.evidence;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The description of a run, {@code run.json}. Wall-clock times, paths and host names occur only
 * here.
 *
 * @param schema the version of the records, {@link Event#SCHEMA}
 * @param scenario the scenario's title
 * @param scenarioFile the name of its file, without folders
 * @param scenarioSha256 of the file's bytes; a copy of the file is in the run folder
 * @param incident the source of the case; empty if the scenario names none
 * @param world {@code containers} or {@code simulated}
 * @param startedAt the wall-clock time at which the events' clock is zero; ISO 8601, UTC
 * @param nodes the PostgreSQL nodes, in order
 * @param storeMembers the members of the configuration store
 * @param synchronousStandbys how many standbys must confirm a commit; 0 for asynchronous
 *     replication
 * @param agentTiming {@code ttl}, {@code loop_wait}, {@code retry_timeout}, in seconds
 * @param versions of server, agent, store and proxy, and the image digests
 * @param machine CPUs, memory, kernel, engine
 * @param environmentFile the absolute path of the environment file, if the environment was a copy
 *     of the user's compose file: only from there is that file found again
 * @param proxyChecks empty without HAProxy, if its configuration could not be read, and in runs of
 *     older releases
 * @param store the kind of store as {@code --store} takes it; empty for the default kind
 */
public record RunDescription(
    int schema,
    String scenario,
    String scenarioFile,
    String scenarioSha256,
    String incident,
    String environment,
    String agent,
    String world,
    long seed,
    String startedAt,
    List<String> nodes,
    List<String> storeMembers,
    List<String> proxies,
    int synchronousStandbys,
    String balance,
    SortedMap<String, Double> agentTiming,
    SortedMap<String, String> versions,
    SortedMap<String, String> machine,
    Optional<String> environmentFile,
    Optional<ProxyChecks> proxyChecks,
    Optional<String> store) {
  public RunDescription {
    nodes = List.copyOf(nodes);
    storeMembers = List.copyOf(storeMembers);
    proxies = List.copyOf(proxies);
    agentTiming = new TreeMap<>(agentTiming);
    versions = new TreeMap<>(versions);
    machine = new TreeMap<>(machine);
  }

  /** A copy with the given versions. */
  public RunDescription withVersions(SortedMap<String, String> known) {
    return with(agentTiming, known, proxyChecks);
  }

  /** A copy with the given settings of the agents and the proxy. */
  public RunDescription withSettings(
      SortedMap<String, Double> timing, Optional<ProxyChecks> checks) {
    return with(timing, versions, checks);
  }

  private RunDescription with(
      SortedMap<String, Double> agentTiming,
      SortedMap<String, String> versions,
      Optional<ProxyChecks> proxyChecks) {
    return new RunDescription(
        schema,
        scenario,
        scenarioFile,
        scenarioSha256,
        incident,
        environment,
        agent,
        world,
        seed,
        startedAt,
        nodes,
        storeMembers,
        proxies,
        synchronousStandbys,
        balance,
        agentTiming,
        versions,
        machine,
        environmentFile,
        proxyChecks,
        store);
  }
}
