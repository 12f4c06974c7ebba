package dev.ordeal.environment.plan;

import static dev.ordeal.environment.plan.ComposeForm.COMPOSE;
import static dev.ordeal.environment.plan.EnvironmentForm.*;
import static dev.ordeal.environment.plan.EnvironmentReader.place;
import static dev.ordeal.environment.plan.StoreForm.MEMBERS;

import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Quantity;
import dev.ordeal.yaml.Suggestion;
import dev.ordeal.yaml.Values;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/** Checks rules that the form of an environment file cannot express. */
final class EnvironmentRules {
  /** The minimums of Patroni since 3.2, for the settings of the same names. */
  private static final Duration LEAST_TTL = Duration.ofSeconds(20);

  private static final Duration LEAST_LOOP_WAIT = Duration.ofSeconds(1);
  private static final Duration LEAST_RETRY_TIMEOUT = Duration.ofSeconds(3);

  /** The minimums of the reference agent: leases below two seconds are unsafe. */
  private static final Duration LEAST_TTL_OF_REFERENCE = Duration.ofSeconds(2);

  private static final Duration LEAST_TIME_OF_REFERENCE = Duration.ofMillis(500);

  /** The environment's network has one address for each linked pair of members. */
  private static final int MOST_LINKED_PAIRS = 254;

  private static final int MOST_STORE_MEMBERS = 19;

  private static final SequencedMap<String, String> OWN_KEY_OF_CONFIGURATION =
      new LinkedHashMap<>();
  private static final SequencedMap<String, String> OWN_KEY_OF_PARAMETER = new LinkedHashMap<>();

  static {
    OWN_KEY_OF_CONFIGURATION.put("ttl", "agent.ttl");
    OWN_KEY_OF_CONFIGURATION.put("loop_wait", "agent.loop-wait");
    OWN_KEY_OF_CONFIGURATION.put("retry_timeout", "agent.retry-timeout");
    OWN_KEY_OF_CONFIGURATION.put("synchronous_mode", "replication.mode");
    OWN_KEY_OF_CONFIGURATION.put("synchronous_mode_strict", "replication.mode: strict");
    OWN_KEY_OF_CONFIGURATION.put("synchronous_node_count", "replication.standbys");
    OWN_KEY_OF_CONFIGURATION.put("maximum_lag_on_failover", "replication.maximum-lag-on-failover");
    OWN_KEY_OF_CONFIGURATION.put("postgresql", "postgresql.parameters");
    OWN_KEY_OF_PARAMETER.put("listen_addresses", "");
    OWN_KEY_OF_PARAMETER.put("port", "");
    OWN_KEY_OF_PARAMETER.put("cluster_name", "");
    OWN_KEY_OF_PARAMETER.put("primary_conninfo", "");
    OWN_KEY_OF_PARAMETER.put("synchronous_standby_names", "replication.mode");
  }

  private EnvironmentRules() {}

  /** Checks {@code plan}; problems refer to the keys of {@code file} that cause them. */
  static void check(EnvironmentPlan plan, Values file, Problems problems) {
    if (ClusterForms.in(file).isPresent() || plan.offers(Capability.RUNNING_CLUSTER)) {
      ClusterForms.check(file, problems);
      return;
    }
    checkNames(plan, file, problems);
    RouteRules.check(plan, file, problems);
    plan.virtualAddress().ifPresent(address -> address.check(plan, file, problems));
    if (isReadable(file, REPLICATION, MODE)) {
      checkReplication(plan, file, problems);
    }
    if (!plan.offers(Capability.MANAGED_SETTINGS)) {
      refuseChanges(
          file,
          List.of(NODES, REPLICATION, STORE, PROXY, RouteForm.ROUTE, AGENT, POSTGRESQL),
          problems);
      return;
    }
    if (file.has(COMPOSE)) {
      checkCopy(file, problems);
      return;
    }
    checkAddresses(plan, file, problems);
    plan.pooler().ifPresent(pooler -> pooler.check(plan, file, problems));
    new StoreRules(plan, file, problems).check();
    if (isReadable(file, AGENT, KIND)) {
      checkKind(plan.agent(), file, problems);
      checkTiming(plan.agent(), file, problems);
    }
    checkExceptions(plan, file, problems);
    AgentKeyRules.check(
        plan, place(file, AGENT, CONFIGURATION), place(file, AGENT, TAGS), problems);
    AgentKeyRules.checkValues(plan, file, problems);
    plan.storage().check(plan.diskMegabytes(), file, problems);
    plan.images().versions().noteUnused(plan, problems);
    if (FastFailoverSetting.timeout(plan.agent().configuration()).isPresent()) {
      FastFailoverSetting.noteTimeout(plan.agent().configuration(), problems);
    } else if (plan.agent().configuration().containsKey(FastFailoverSetting.TIMEOUT)
        && !plan.agent().configuration().containsKey(FastFailoverSetting.NAME)) {
      problems.note("`fast_failover_timeout` has no effect without `fast_failover: on`");
    }
    FastFailoverSetting.obstacle(plan)
        .ifPresent(reason -> problems.note("`fast_failover` has no effect: " + reason));
    ownKeys(plan, file, problems);
  }

  /** A Compose project has its own configuration: an environment file only describes it. */
  private static void checkCopy(Values file, Problems problems) {
    refuseChanges(file, List.of(POSTGRESQL), problems);
    refuseChange(file, PROXY, EnvironmentForm.PROXY_COUNT, problems);
    ProxyOptions.FIELDS.forEach(key -> refuseChange(file, PROXY, key, problems));
    refuseChange(file, STORE, StoreForm.IMAGE, problems);
    refuseChange(file, STORE, StoreForm.TIMERS, problems);
    for (StoreKind kind : StoreKind.values()) {
      StoreForm.timers(kind).forEach(key -> refuseChange(file, STORE, key, problems));
    }
    for (Field<?> key :
        List.of(CHECK, CHECK_INTERVAL, FALL, RISE, SHUTDOWN_SESSIONS, MAXIMUM_LAG)) {
      refuseChange(file, PROXY, key, problems);
    }
    for (Field<?> key : List.of(CONFIGURATION, EXCEPT, TAGS)) {
      refuseChange(file, AGENT, key, problems);
    }
  }

  private static void refuseChange(
      Values file, Field<Values> group, Field<?> key, Problems problems) {
    file.get(group)
        .filter(values -> values.has(key))
        .ifPresent(values -> refuseChange(values, key, problems));
  }

  private static void refuseChange(Values group, Field<?> key, Problems problems) {
    problems.add(
        group.keyOf(key),
        "`" + key.name() + "` cannot be set for a Compose environment",
        "change it in the Compose project instead");
  }

  /** Also refuses the keys that only Ordeal's own environments have. */
  private static void refuseChanges(Values file, List<Field<?>> keys, Problems problems) {
    Stream.concat(
            keys.stream(),
            Stream.of(
                EnvironmentForm.ARCHIVE,
                StoragePlan.STORAGE,
                StoragePlan.DATA,
                StoragePlan.CHECKSUMS,
                PoolerPlan.POOLER,
                SecurityForm.SECURITY,
                Versions.VERSIONS))
        .filter(file::has)
        .forEach(key -> refuseChange(file, key, problems));
  }

  private static void checkKind(AgentPlan agent, Values file, Problems problems) {
    if (agent.kind() == AgentPlan.Kind.OTHER) {
      problems.add(
          place(file, AGENT, KIND),
          "agent kind `other` is only valid in a Compose environment",
          "use patroni or reference, or add `compose` for your own project");
    }
  }

  /** Whether the key is absent or was read; otherwise its rules would check the default value. */
  static boolean isReadable(Values file, Field<Values> group, Field<?> key) {
    return file.get(group).filter(values -> values.has(key) && values.get(key).isEmpty()).isEmpty();
  }

  private static void checkNames(EnvironmentPlan plan, Values file, Problems problems) {
    Map<NodeName, Position> taken = new LinkedHashMap<>();
    taken.put(new NodeName("clients"), file.position());
    addNames(taken, plan.nodes(), file.get(NODES).orElse(List.of()), file.position(), problems);
    addNames(
        taken,
        plan.store().members(),
        file.get(STORE).flatMap(store -> store.get(MEMBERS)).orElse(List.of()),
        file.positionOf(STORE),
        problems);
    addNames(
        taken,
        plan.route().members(),
        file.has(RouteForm.ROUTE)
            ? RouteForm.names(file, RouteForm.THROUGH)
            : file.get(PROXY).flatMap(proxy -> proxy.get(PROXY_NAME)).stream().toList(),
        file.positionOf(PROXY),
        problems);
  }

  private static void addNames(
      Map<NodeName, Position> taken,
      List<NodeName> names,
      List<Located<NodeName>> written,
      Position otherwise,
      Problems problems) {
    for (int i = 0; i < names.size(); i++) {
      NodeName name = names.get(i);
      Position position = i < written.size() ? written.get(i).position() : otherwise;
      if (taken.putIfAbsent(name, position) != null) {
        problems.add(
            position,
            name.value().equals("clients")
                ? "the name `clients` is reserved for the clients of the proxy"
                : "the name `" + name + "` is a duplicate",
            "use a different name for every node, store member and proxy");
      }
    }
  }

  private static void checkReplication(EnvironmentPlan plan, Values file, Problems problems) {
    Replication replication = plan.replication();
    boolean asynchronous = replication.mode() == Replication.Mode.ASYNCHRONOUS;
    if (asynchronous && replication.synchronousStandbys() > 0) {
      problems.add(
          place(file, REPLICATION, STANDBYS),
          "`standbys` cannot be set in asynchronous mode",
          "remove it, or set `mode` to synchronous, strict or quorum");
    }
    int standbys = plan.nodes().size() - 1;
    if (!asynchronous && replication.synchronousStandbys() > standbys) {
      problems.note(
          "%d synchronous standbys are asked for, but there are only %d; the agents use those that exist"
              .formatted(replication.synchronousStandbys(), standbys));
    }
  }

  private static void checkAddresses(EnvironmentPlan plan, Values file, Problems problems) {
    int nodes = plan.nodes().size();
    int members = plan.store().members().size();
    if (members > MOST_STORE_MEMBERS) {
      problems.add(
          place(file, STORE, MEMBERS),
          "the environment's network has too few addresses for " + members + " store members",
          "use at most " + MOST_STORE_MEMBERS);
    } else if (linkedPairs(plan, nodes) > MOST_LINKED_PAIRS) {
      int most = nodes;
      while (most > 1 && linkedPairs(plan, most) > MOST_LINKED_PAIRS) {
        most--;
      }
      problems.add(
          file.has(NODES) ? file.positionOf(NODES) : place(file, STORE, MEMBERS),
          "the environment's network has too few addresses for the links of "
              + nodes
              + " nodes and "
              + members
              + " store members",
          "use at most " + most + " nodes, or fewer store members");
    }
  }

  /**
   * Pairs of nodes, of node and store member, of store members, and those of the route and the
   * clients.
   */
  private static int linkedPairs(EnvironmentPlan plan, int nodes) {
    int members = plan.store().members().size();
    int proxies = plan.route().members().size();
    int ofClients = proxies * (nodes + (plan.virtualAddress().isPresent() ? proxies : 1)) + nodes;
    int ofPooler = plan.frontPooler().isPresent() ? nodes * 2 + 2 : 0;
    int directions = plan.store().kind().clientAgent().isPresent() ? 2 : 1;
    return nodes * (nodes - 1)
        + directions * nodes * members
        + members * (members - 1)
        + ofClients
        + ofPooler;
  }

  private static void checkExceptions(EnvironmentPlan plan, Values file, Problems problems) {
    List<String> nodes = plan.nodes().stream().map(NodeName::value).toList();
    checkNodes(plan.agent().except().keySet(), nodes, place(file, AGENT, EXCEPT), problems);
    checkNodes(plan.agent().tags().keySet(), nodes, place(file, AGENT, TAGS), problems);
  }

  private static void checkNodes(
      Set<String> names, List<String> nodes, Position position, Problems problems) {
    for (String name : names) {
      if (!nodes.contains(name)) {
        problems.add(position, "there is no node `" + name + "`", Suggestion.hint(name, nodes));
      }
    }
  }

  private static void checkTiming(AgentPlan agent, Values file, Problems problems) {
    if (agent.kinds().contains(AgentPlan.Kind.PATRONI)) {
      checkPatroniTiming(agent, file, problems);
    } else {
      checkReferenceTiming(agent, file, problems);
    }
  }

  private static void checkReferenceTiming(AgentPlan agent, Values file, Problems problems) {
    checkReferenceMinimum(
        agent.timeToLive(), LEAST_TTL_OF_REFERENCE, place(file, AGENT, TTL), problems);
    checkReferenceMinimum(
        agent.loopWait(), LEAST_TIME_OF_REFERENCE, place(file, AGENT, LOOP_WAIT), problems);
    checkReferenceMinimum(
        agent.retryTimeout(), LEAST_TIME_OF_REFERENCE, place(file, AGENT, RETRY_TIMEOUT), problems);
  }

  private static void checkReferenceMinimum(
      Duration time, Duration least, Position position, Problems problems) {
    if (time.compareTo(least) < 0) {
      problems.add(
          position,
          "the reference agent requires at least " + Quantity.text(least) + " here",
          "raise this value");
    }
  }

  private static void checkPatroniTiming(AgentPlan agent, Values file, Problems problems) {
    int before = problems.size();
    checkPatroniMinimum(agent.timeToLive(), LEAST_TTL, "ttl", place(file, AGENT, TTL), problems);
    checkPatroniMinimum(
        agent.loopWait(), LEAST_LOOP_WAIT, "loop-wait", place(file, AGENT, LOOP_WAIT), problems);
    checkPatroniMinimum(
        agent.retryTimeout(),
        LEAST_RETRY_TIMEOUT,
        "retry-timeout",
        place(file, AGENT, RETRY_TIMEOUT),
        problems);
    Duration needed = agent.loopWait().plus(agent.retryTimeout().multipliedBy(2));
    if (problems.size() == before && needed.compareTo(agent.timeToLive()) > 0) {
      problems.add(
          place(file, AGENT, TTL),
          "the ttl is shorter than loop-wait + 2 * retry-timeout, which Patroni would change",
          "use a ttl of at least " + Quantity.text(needed) + ", or lower the other two");
    }
  }

  private static void checkPatroniMinimum(
      Duration time, Duration least, String key, Position position, Problems problems) {
    if (time.compareTo(least) < 0) {
      problems.add(
          position,
          "Patroni does not accept a " + key + " of less than " + Quantity.text(least),
          "use at least " + Quantity.text(least));
    } else if (time.toMillis() % 1000 != 0) {
      problems.add(position, "Patroni accepts " + key + " in whole seconds only", "round it");
    }
  }

  private static void ownKeys(EnvironmentPlan plan, Values file, Problems problems) {
    SequencedMap<String, String> ownKeys = new LinkedHashMap<>(OWN_KEY_OF_CONFIGURATION);
    if (plan.replication().mode() == Replication.Mode.QUORUM) {
      // A quorum may be strict too, for which there is no mode.
      ownKeys.remove("synchronous_mode_strict");
    }
    file.get(AGENT).ifPresent(agent -> ownKeys(agent, CONFIGURATION.name(), ownKeys, problems));
    file.get(POSTGRESQL)
        .ifPresent(
            postgresql -> ownKeys(postgresql, PARAMETERS.name(), OWN_KEY_OF_PARAMETER, problems));
  }

  private static void ownKeys(
      Values group, String key, SequencedMap<String, String> known, Problems problems) {
    if (group.mapping().entry(key).map(LocatedNode.Entry::value).orElse(null)
        instanceof LocatedNode.Mapping mapping) {
      for (LocatedNode.Entry entry : mapping.entries()) {
        String own = known.get(entry.key().text());
        if (own != null && !isFurther(entry)) {
          problems.add(
              entry.key().position(),
              "`" + entry.key().text() + "` cannot be set here",
              own.isEmpty()
                  ? "remove it: Ordeal and the agent set it"
                  : "use `" + own + "` instead");
        }
      }
    }
  }

  /** Whether it is {@code postgresql} without parameters, which alone have a key of their own. */
  private static boolean isFurther(LocatedNode.Entry entry) {
    return entry.key().text().equals("postgresql")
        && entry.value() instanceof LocatedNode.Mapping mapping
        && mapping.entry(PARAMETERS.name()).isEmpty();
  }
}
