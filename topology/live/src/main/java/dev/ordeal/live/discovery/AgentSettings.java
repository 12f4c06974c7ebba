package dev.ordeal.live.discovery;

import dev.ordeal.environment.SynchronousCommit;
import dev.ordeal.environment.configuration.PatroniModes;
import dev.ordeal.environment.configuration.PatroniTimes;
import dev.ordeal.environment.observed.ObservedProject.Agent;
import dev.ordeal.environment.observed.ObservedProject.Timing;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.EffectiveSettings.AgentTimes;
import dev.ordeal.environment.plan.Replication;
import dev.ordeal.environment.plan.Replication.Mode;
import dev.ordeal.live.probes.ReferenceAgent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** The settings in effect in a healthy cluster, from Patroni's configuration and from SQL. */
final class AgentSettings {
  private static final long DEFAULT_LAG = 1 << 20;

  /** The beginning of {@code synchronous_standby_names}, unless it is a plain list. */
  private static final Pattern STANDBY_NAMES =
      Pattern.compile("(?i)\\s*(any|first)?\\s*(\\d{1,4})\\s*\\(");

  private final Cluster cluster;
  private final Optional<SeenPatroni> patroni;
  private final JsonNode dynamic;
  private final List<String> notes = new ArrayList<>();
  private final Agent agent;
  private final Replication replication;

  AgentSettings(Cluster cluster) {
    this.cluster = cluster;
    patroni = cluster.primary().patroni();
    dynamic = patroni.flatMap(SeenPatroni::dynamic).orElse(MissingNode.getInstance());
    agent = findAgent();
    replication = findReplication();
  }

  Agent agent() {
    return agent;
  }

  Replication replication() {
    return replication;
  }

  List<String> notes() {
    return List.copyOf(notes);
  }

  private Agent findAgent() {
    List<SeenService> unmanaged =
        cluster.nodes().stream().filter(node -> !node.isManaged()).toList();
    if (unmanaged.size() == cluster.nodes().size()) {
      notes.add(
          "no known high-availability agent runs in the nodes; they are observed through SQL");
    } else if (!unmanaged.isEmpty()) {
      notes.add("no agent runs in " + Cluster.names(unmanaged) + ", unlike in the other nodes");
    }
    if (PatroniModes.isTrue(dynamic.path("pause").asString(""))) {
      notes.add("Patroni is paused, and performs no failover");
    }
    Optional<String> program =
        cluster.nodes().stream().flatMap(node -> node.agent().stream()).findFirst();
    return new Agent(
        kind(),
        kind() == AgentPlan.Kind.REFERENCE ? Optional.of("the reference agent") : program,
        dynamic.isObject() ? Optional.of(timing(program.isPresent())) : Optional.empty(),
        patroni.flatMap(SeenPatroni::keyPrefix));
  }

  private AgentPlan.Kind kind() {
    if (patroni.isEmpty()) {
      return AgentPlan.Kind.OTHER;
    }
    return cluster.nodes().stream()
            .map(node -> node.patroni().flatMap(SeenPatroni::api))
            .allMatch(api -> api.filter(SeenPatroni.Api::isReferenceAgent).isPresent())
        ? AgentPlan.Kind.REFERENCE
        : AgentPlan.Kind.PATRONI;
  }

  /**
   * @param isPatroni whether the agent is Patroni itself, and not another one with its REST API
   */
  private Timing timing(boolean isPatroni) {
    var given = new Timing(time("ttl", 30), time("loop_wait", 10), time("retry_timeout", 10));
    if (kind() == AgentPlan.Kind.REFERENCE) {
      AgentTimes own =
          ReferenceAgent.adjusted(
              new AgentTimes(given.timeToLive(), given.loopWait(), given.retryTimeout()));
      return new Timing(own.timeToLive(), own.loopWait(), own.retryTimeout());
    }
    if (!isPatroni || !adjustsTimes()) {
      return given;
    }
    PatroniTimes times =
        PatroniTimes.adjusted(
            given.timeToLive().toSeconds(),
            given.loopWait().toSeconds(),
            given.retryTimeout().toSeconds());
    var used =
        new Timing(
            Duration.ofSeconds(times.ttl()),
            Duration.ofSeconds(times.loopWait()),
            Duration.ofSeconds(times.retryTimeout()));
    if (!used.equals(given)) {
      notes.add("Patroni uses %s instead of the configured %s".formatted(text(used), text(given)));
    }
    return used;
  }

  private Duration time(String key, int usualSeconds) {
    return Duration.ofMillis(Math.round(dynamic.path(key).asDouble(usualSeconds) * 1000));
  }

  /** Patroni does so since version 3.2. */
  private boolean adjustsTimes() {
    return patroni
        .flatMap(SeenPatroni::api)
        .filter(api -> api.version().matches("([12]\\.|3\\.[01]\\b).*"))
        .isEmpty();
  }

  private static String text(Timing times) {
    return "ttl %d, loop_wait %d, retry_timeout %d"
        .formatted(
            times.timeToLive().toSeconds(),
            times.loopWait().toSeconds(),
            times.retryTimeout().toSeconds());
  }

  private Replication findReplication() {
    SeenServer.Facts primary = cluster.primary().facts().orElseThrow();
    Replication configured = ofPatroni().orElseGet(() -> ofServer(primary.standbyNames()));
    if (configured.mode() != Mode.ASYNCHRONOUS
        && !SynchronousCommit.of(primary.synchronousCommit()).waitsForStandbys()) {
      notes.add(
          "synchronous standbys are configured, but with synchronous_commit = %s commits do not wait for them"
              .formatted(primary.synchronousCommit()));
      return replication(Mode.ASYNCHRONOUS, 0);
    }
    return configured;
  }

  private Optional<Replication> ofPatroni() {
    String mode = dynamic.path("synchronous_mode").asString("");
    int count = Math.max(1, dynamic.path("synchronous_node_count").asInt(1));
    if (mode.equalsIgnoreCase("quorum")) {
      return Optional.of(replication(Mode.QUORUM, count));
    }
    boolean strict = PatroniModes.isTrue(dynamic.path("synchronous_mode_strict").asString(""));
    return Optional.of(replication(strict ? Mode.STRICT : Mode.SYNCHRONOUS, count))
        .filter(_ -> PatroniModes.isTrue(mode));
  }

  private Replication ofServer(String standbyNames) {
    if (standbyNames.isBlank()) {
      return replication(Mode.ASYNCHRONOUS, 0);
    }
    Matcher start = STANDBY_NAMES.matcher(standbyNames);
    if (!start.lookingAt()) {
      return replication(Mode.SYNCHRONOUS, 1);
    }
    return replication(
        "any".equalsIgnoreCase(start.group(1)) ? Mode.QUORUM : Mode.SYNCHRONOUS,
        Integer.parseInt(start.group(2)));
  }

  /** Patroni uses no more standbys than there are. */
  private Replication replication(Mode mode, int standbys) {
    return new Replication(
        mode,
        Math.min(standbys, cluster.nodes().size() - 1),
        dynamic.path("maximum_lag_on_failover").asLong(DEFAULT_LAG));
  }
}
