package dev.ordeal.environment.plan;

import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Scalars;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The agents on the nodes and their dynamic configuration.
 *
 * @param kind the agent on every node that {@code except} does not name
 * @param timeToLive the leader key's time to live, {@code ttl}
 * @param loopWait {@code loop_wait}
 * @param retryTimeout {@code retry_timeout}
 * @param configuration further keys of the dynamic configuration, as YAML scalars: {@code
 *     failsafe_mode}, {@code primary_start_timeout}
 * @param tags Patroni's tags by node, such as {@code nofailover}
 * @param later the agents that may replace others while the environment runs
 */
public record AgentPlan(
    Kind kind,
    Duration timeToLive,
    Duration loopWait,
    Duration retryTimeout,
    SortedMap<String, String> configuration,
    SortedMap<String, Kind> except,
    SortedMap<String, SortedMap<String, String>> tags,
    SortedSet<Kind> later) {
  public AgentPlan {
    configuration = new TreeMap<>(configuration);
    except = new TreeMap<>(except);
    tags = new TreeMap<>(tags);
    later = new TreeSet<>(later);
  }

  /** The same plan for nodes whose agent may be replaced by one of {@code kinds}. */
  public AgentPlan replaceableBy(Set<Kind> kinds) {
    return new AgentPlan(
        kind,
        timeToLive,
        loopWait,
        retryTimeout,
        configuration,
        except,
        tags,
        new TreeSet<>(kinds));
  }

  boolean isOn(String setting) {
    return isTrue(configuration.getOrDefault(setting, ""));
  }

  /** The tags of {@code node}, as in Patroni's configuration. */
  public SortedMap<String, String> tagsOf(NodeName node) {
    return tags.getOrDefault(node.value(), new TreeMap<>());
  }

  /** The same for an agent's file. Only a single word can be a number or a boolean. */
  public SortedMap<String, Object> typedTagsOf(NodeName node) {
    SortedMap<String, Object> typed = new TreeMap<>();
    tagsOf(node)
        .forEach((tag, value) -> {
          if (!value.matches("null|~")) {
            typed.put(tag, value.matches("-?\\w+") ? DynamicConfiguration.scalar(value) : value);
          }
        });
    return typed;
  }

  /** Whether {@code node} serves reads while it is a replica. */
  public boolean takesReads(NodeName node) {
    return !isTrue(tagsOf(node).getOrDefault("noloadbalance", ""));
  }

  /** Whether commits may wait for {@code node}. */
  public boolean canBeSynchronous(NodeName node) {
    return isEligible(node, "nosync", "sync_priority");
  }

  /** Whether a failover may choose {@code node}. */
  public boolean canBePromoted(NodeName node) {
    return isEligible(node, "nofailover", "failover_priority");
  }

  /** The tag that excludes a node overrides its priority. */
  private boolean isEligible(NodeName node, String exclusion, String priority) {
    SortedMap<String, String> own = tagsOf(node);
    String excluded = own.get(exclusion);
    return excluded != null
        ? !isTrue(excluded)
        : !own.getOrDefault(priority, "1").matches("0|-[0-9]+");
  }

  /** Agents take any text as true that is not empty, null or a spelling of false. */
  private static boolean isTrue(String tag) {
    return !tag.strip().matches("(?i)false|off|no|0|null|~|");
  }

  /** An agent of {@code kind} with its default timing and no further configuration. */
  public static AgentPlan usual(Kind kind) {
    return new AgentPlan(
        kind,
        kind.usualTimeToLive,
        kind.usualLoopWait,
        kind.usualRetryTimeout,
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeSet<>());
  }

  /** The agent on one node. */
  public Kind kindOf(NodeName node) {
    return except.getOrDefault(node.value(), kind);
  }

  /** The agent whose image a node needs: only the reference agent's image has both agents. */
  public Kind imageOf(NodeName node) {
    return later.isEmpty() ? kindOf(node) : Kind.REFERENCE;
  }

  /** All kinds of agent that may run, each once. */
  public SortedSet<Kind> kinds() {
    SortedSet<Kind> kinds = new TreeSet<>(except.values());
    kinds.addAll(later);
    kinds.add(kind);
    return kinds;
  }

  /** In one word: {@code patroni}, {@code reference}, or {@code mixed}. */
  public String word() {
    return kinds().size() > 1 ? "mixed" : Scalars.word(kind);
  }

  /** A kind of agent, with its default timing. */
  public enum Kind {
    /** Defaults to the shortest times that Patroni accepts since 3.2. */
    PATRONI(Duration.ofSeconds(20), Duration.ofSeconds(1), Duration.ofSeconds(3)),
    /** Ordeal's own agent, compatible with Patroni; its defaults are above its shortest times. */
    REFERENCE(Duration.ofSeconds(5), Duration.ofSeconds(1), Duration.ofSeconds(2)),
    /**
     * Any other agent, which only copies of compose files have: it is seen by SQL alone. Its times
     * just bound the random wait before the first fault.
     */
    OTHER(Duration.ofSeconds(10), Duration.ofSeconds(5), Duration.ofSeconds(5));

    /** The agents that Ordeal can start itself, and put in place of others. */
    public static final List<Kind> OWN = List.of(PATRONI, REFERENCE);

    private final Duration usualTimeToLive;
    private final Duration usualLoopWait;
    private final Duration usualRetryTimeout;

    Kind(Duration usualTimeToLive, Duration usualLoopWait, Duration usualRetryTimeout) {
      this.usualTimeToLive = usualTimeToLive;
      this.usualLoopWait = usualLoopWait;
      this.usualRetryTimeout = usualRetryTimeout;
    }
  }
}
