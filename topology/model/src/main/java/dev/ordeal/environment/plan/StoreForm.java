package dev.ordeal.environment.plan;

import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Values;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The keys of {@code store} in environment files, and the store that they declare. */
final class StoreForm {
  /** With a tag or a repository, so that it cannot be mistaken for a kind. */
  private static final Pattern IMAGE_NAME = Pattern.compile("[A-Za-z0-9][\\w.@-]*[:/][\\w.:/@-]+");

  static final Field<StoreKind> KIND =
      Field.optional(
          "kind",
          Scalars.oneOf("a kind of store", StoreKind.class),
          "Which store runs; changing it resets the timers.");
  static final Field<List<Located<NodeName>>> MEMBERS =
      Field.optional(
          "members",
          MemberNames.listOrCount(StoreKind.DEFAULT.product(), 0),
          "How many members the store has (etcd1, zookeeper1 or consul1, ...), or their names.");
  static final Field<String> IMAGE =
      Field.optional(
          "image",
          Scalars.TEXT.that(
              name -> IMAGE_NAME.matcher(name).matches(),
              "invalid name of an image",
              "write it with its tag, such as zookeeper:3.9"),
          "Your own image for the members of the store.");

  static final Field<Timers> TIMERS =
      Field.optional(
          "timers",
          Scalars.oneOf("a set of timers", Timers.class),
          "Ordeal's short timers, or the product's defaults; the other keys change them.");

  enum Timers {
    SHORT,
    DEFAULT
  }

  static final Field<Duration> HEARTBEAT =
      Field.optional(
          "heartbeat",
          milliseconds(1, Duration.ofSeconds(10)),
          "etcd: the interval between heartbeats of the leader.");
  static final Field<Duration> ELECTION_TIMEOUT =
      Field.optional(
          "election-timeout",
          milliseconds(5, Duration.ofSeconds(50)),
          "etcd: how long followers wait for a heartbeat; at least five heartbeat intervals.");
  static final Field<Boolean> PRE_VOTE =
      Field.optional(
          "pre-vote",
          Scalars.SWITCH,
          "etcd: whether a member polls the others before it starts an election (Raft pre-vote).");

  static final Field<Duration> TICK_TIME =
      Field.optional(
          "tick-time",
          milliseconds(10, Duration.ofSeconds(10)),
          "ZooKeeper: tickTime, the unit of its limits and of session expiry.");
  static final Field<Integer> INIT_LIMIT =
      Field.optional(
          "init-limit",
          Scalars.count(1, 1000),
          "ZooKeeper: initLimit, the ticks in which a follower must catch up with a new leader.");
  static final Field<Integer> SYNC_LIMIT =
      Field.optional(
          "sync-limit",
          Scalars.count(1, 1000),
          "ZooKeeper: syncLimit, the ticks of silence that end the link to the leader.");
  static final Field<Duration> MIN_SESSION_TIMEOUT =
      Field.optional(
          "min-session-timeout",
          milliseconds(1, Duration.ofDays(1)),
          "ZooKeeper: minSessionTimeout, to which shorter sessions are lengthened.");
  static final Field<Duration> MAX_SESSION_TIMEOUT =
      Field.optional(
          "max-session-timeout",
          milliseconds(1, Duration.ofDays(1)),
          "ZooKeeper: maxSessionTimeout, to which longer sessions are shortened.");

  static final Field<Integer> RAFT_MULTIPLIER =
      Field.optional(
          "raft-multiplier",
          Scalars.count(1, 10),
          "Consul: raft_multiplier; at 1 the election timeout is 1s.");
  static final Field<Duration> SESSION_TTL_MIN =
      Field.optional(
          "session-ttl-min",
          milliseconds(1, Duration.ofDays(1)),
          "Consul: session_ttl_min; agents ask for sessions of half their ttl.");
  static final Field<Duration> PROBE_INTERVAL =
      Field.optional(
          "probe-interval",
          milliseconds(50, Duration.ofMinutes(1)),
          "Consul: probe_interval of the gossip by which failed servers are detected.");
  static final Field<Duration> RPC_HOLD_TIMEOUT =
      Field.optional(
          "rpc-hold-timeout",
          milliseconds(50, Duration.ofMinutes(1)),
          "Consul: rpc_hold_timeout, for which a request waits for a leader.");

  /** A single value is most likely meant as the kind or the number of members, as its hint says. */
  static final Shape<Values> SHAPE =
      Shape.of(
          form()::schema,
          (node, problems) ->
              (node instanceof LocatedNode.Scalar ? Form.of("`store`", KIND, MEMBERS) : form())
                  .readPartly(node, problems));

  private StoreForm() {}

  /** The keys that only a store of {@code kind} has. */
  static List<Field<?>> timers(StoreKind kind) {
    return switch (kind) {
      case ETCD -> List.of(HEARTBEAT, ELECTION_TIMEOUT, PRE_VOTE);
      case ZOOKEEPER ->
          List.of(TICK_TIME, INIT_LIMIT, SYNC_LIMIT, MIN_SESSION_TIMEOUT, MAX_SESSION_TIMEOUT);
      case CONSUL -> List.of(RAFT_MULTIPLIER, SESSION_TTL_MIN, PROBE_INTERVAL, RPC_HOLD_TIMEOUT);
    };
  }

  /** {@code base} with the changes in {@code values}. */
  static StorePlan read(StorePlan base, Values values) {
    StoreKind kind = values.get(KIND, base.kind());
    StoreTimers start =
        values
            .get(TIMERS)
            .map(set ->
                set == Timers.DEFAULT ? StoreTimers.ofProduct(kind) : StoreTimers.usual(kind))
            .orElse(kind == base.kind() ? base.timers() : StoreTimers.usual(kind));
    StorePlan changed = base.with(timers(start, values));
    boolean isCount =
        values.mapping().at(MEMBERS.name()).orElse(null) instanceof LocatedNode.Scalar;
    return values
        .get(MEMBERS)
        .map(names ->
            isCount ? kind.members(names.size()) : names.stream().map(Located::value).toList())
        .map(members -> new StorePlan(members, changed.timers()))
        .orElse(changed);
  }

  private static StoreTimers timers(StoreTimers base, Values values) {
    return switch (base) {
      case StoreTimers.Etcd etcd ->
          new StoreTimers.Etcd(
              values.get(HEARTBEAT, etcd.heartbeatInterval()),
              values.get(ELECTION_TIMEOUT, etcd.electionTimeout()),
              values.get(PRE_VOTE, etcd.preVote()));
      case StoreTimers.ZooKeeper zooKeeper ->
          new StoreTimers.ZooKeeper(
              values.get(TICK_TIME, zooKeeper.tickTime()),
              values.get(INIT_LIMIT, zooKeeper.initLimit()),
              values.get(SYNC_LIMIT, zooKeeper.syncLimit()),
              // As in ZooKeeper itself, the minimum follows the tick.
              values
                  .get(MIN_SESSION_TIMEOUT)
                  .or(() -> values.get(TICK_TIME).map(tick -> tick.multipliedBy(2)))
                  .orElse(zooKeeper.minSessionTimeout()),
              values.get(MAX_SESSION_TIMEOUT, zooKeeper.maxSessionTimeout()));
      case StoreTimers.Consul consul ->
          new StoreTimers.Consul(
              values.get(RAFT_MULTIPLIER, consul.raftMultiplier()),
              values.get(SESSION_TTL_MIN, consul.sessionTtlMin()),
              values.get(PROBE_INTERVAL, consul.probeInterval()),
              values.get(RPC_HOLD_TIMEOUT, consul.rpcHoldTimeout()));
    };
  }

  private static Form form() {
    List<Field<?>> fields = new ArrayList<>(List.of(KIND, MEMBERS, IMAGE, TIMERS));
    Stream.of(StoreKind.values()).map(StoreForm::timers).forEach(fields::addAll);
    return new Form("`store`", fields);
  }

  private static Shape<Duration> milliseconds(int least, Duration most) {
    return Scalars.milliseconds("the store", Duration.ofMillis(least), most);
  }
}
