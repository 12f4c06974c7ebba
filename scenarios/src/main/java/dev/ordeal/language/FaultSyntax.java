package dev.ordeal.language;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.BrokenDisk;
import dev.ordeal.environment.fault.ChangeAddress;
import dev.ordeal.environment.fault.ConfigureAgent;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.fault.CutApi;
import dev.ordeal.environment.fault.CutArchive;
import dev.ordeal.environment.fault.CutDns;
import dev.ordeal.environment.fault.DeleteKeys;
import dev.ordeal.environment.fault.DisturbCalls;
import dev.ordeal.environment.fault.Drain;
import dev.ordeal.environment.fault.ExpireCertificate;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.fault.FaultType;
import dev.ordeal.environment.fault.FillDisk;
import dev.ordeal.environment.fault.ForeignReceiver;
import dev.ordeal.environment.fault.Kill;
import dev.ordeal.environment.fault.LimitCpu;
import dev.ordeal.environment.fault.LimitMemory;
import dev.ordeal.environment.fault.Pause;
import dev.ordeal.environment.fault.PowerOff;
import dev.ordeal.environment.fault.PromoteServer;
import dev.ordeal.environment.fault.Reset;
import dev.ordeal.environment.fault.Restart;
import dev.ordeal.environment.fault.RevokeAccess;
import dev.ordeal.environment.fault.RevokeLease;
import dev.ordeal.environment.fault.RotateCertificate;
import dev.ordeal.environment.fault.Skew;
import dev.ordeal.environment.fault.Slice;
import dev.ordeal.environment.fault.Slow;
import dev.ordeal.environment.fault.SlowArchive;
import dev.ordeal.environment.fault.Stop;
import dev.ordeal.environment.fault.StopOperator;
import dev.ordeal.environment.fault.StoreSnapshot;
import dev.ordeal.environment.fault.Throttle;
import dev.ordeal.environment.fault.Wipe;
import dev.ordeal.environment.fault.WriteKey;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Shapes;
import dev.ordeal.yaml.Values;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** The parameters of each fault in a step. */
final class FaultSyntax {
  private static final Field<Target> NODE =
      Field.required("node", TargetSyntax.TARGET, "The affected node.");
  private static final Field<Duration> OFFSET =
      Field.required(
          "offset",
          Scalars.OFFSET.that(
              offset -> offset.toMillis() != 0,
              "the offset must be at least 1ms",
              "use a value such as 10m or -2h"),
          "The offset of the wall clock.");
  private static final Field<Duration> DOWN_FOR =
      Field.required("down-for", Scalars.DURATION, "The time between stop and start.");
  private static final Field<Cut.Manner> BY =
      Field.required(
          "by",
          Scalars.oneOf("a way to cut links", Cut.Manner.class),
          "silence drops packets, refusal closes and refuses connections, stall accepts them and"
              + " transfers nothing.");
  private static final Shape<Duration> BY_TOXIPROXY =
      Scalars.milliseconds("Toxiproxy", Duration.ofMillis(1), Duration.ofHours(1));
  private static final Field<Duration> LATENCY =
      Field.required("latency", BY_TOXIPROXY, "The added latency.");
  private static final Field<Duration> JITTER =
      Field.optional("jitter", BY_TOXIPROXY, "The variation of the latency.");
  private static final Field<Long> AT_MOST =
      Field.required(
          "at-most",
          Scalars.BANDWIDTH.that(
              bytes -> bytes >= Throttle.LEAST,
              "a link cannot be throttled below %dB/s".formatted(Throttle.LEAST),
              "use 1KB/s or more, or `cut` with `by: stall`"),
          "The bandwidth in each direction.");
  private static final Field<Integer> AVERAGE_BYTES =
      Field.required("average-bytes", Scalars.count(1, 1_000_000), "The average size of a piece.");
  private static final Field<Duration> PAUSE_BETWEEN =
      Field.required(
          "pause",
          Scalars.DURATION.that(
              pause ->
                  pause.compareTo(Duration.ofNanos(1000)) >= 0
                      && pause.compareTo(Duration.ofHours(1)) <= 0,
              "the pause must be between 0.001ms and 1h",
              ""),
          "The time between two pieces.");

  private static final Field<Duration> EXPIRES_IN =
      Field.required("in", Scalars.DURATION, "The time until it expires, rounded up to a second.");
  private static final Field<Double> CPU_SHARE =
      Field.required(
          "to",
          Scalars.PERCENT.that(
              share -> share >= 0.05, "the share is too small", "use at least 5%, or `pause`"),
          "The share of one CPU.");
  private static final Field<Long> SPARE =
      Field.required(
          "spare",
          Scalars.SIZE.that(
              size -> size >= 16L << 20 && size <= 1L << 40, "invalid size", "use 16MB to 1TB"),
          "How much more memory the member may use than it does now.");
  private static final Field<Target> MEMBER =
      Field.required("member", TargetSyntax.TARGET, "The node, store member or proxy.");

  private static final Field<Cut.Manner> ARCHIVE_BY =
      Field.required(
          "by",
          Scalars.oneOf("a way to cut the archive", List.of(Cut.Manner.REFUSAL, Cut.Manner.STALL)),
          "With refusal its commands fail, with stall they hang.");
  private static final Field<Duration> DELAY =
      Field.required(
          "latency",
          Scalars.milliseconds("the archive", Duration.ofMillis(1), Duration.ofHours(1)),
          "The added time for each file.");

  private static final Field<DisturbCalls.Calls> ONLY =
      Field.optional(
          "only",
          Scalars.oneOf("calls", DisturbCalls.Calls.class),
          "Refuses these calls to the server, and disturbs no others.");
  private static final Field<Double> SHARE =
      Field.required(
          "share",
          Scalars.PERCENT.that(share -> share > 0, "the share must be greater than 0%", ""),
          "The share of the calls of each affected kind.");

  private static final Field<String> KEY =
      Field.required(
          "key",
          Scalars.TEXT
              .that(
                  key ->
                      key.matches("[^/\\p{Cntrl}]+(/[^/\\p{Cntrl}]+)*")
                          && !key.matches("(.*/)?\\.\\.?(/.*)?"),
                  "the key must be a path below that of the cluster",
                  "use a name such as status or members/node1")
              .that(
                  key -> !key.equals(DeleteKeys.Keys.LEADER.path()),
                  "the leader key cannot be written",
                  "use `delete-keys` or `failover`"),
          "The key, relative to the cluster's path.");
  private static final Field<SortedMap<String, String>> SETTINGS =
      Field.required(
          "settings",
          Shapes.mapOf("local settings", Shapes.ANYTHING)
              .that(
                  keys ->
                      !keys.isEmpty()
                          && List.of("postgresql", "tags", "restapi", "watchdog", "log")
                              .containsAll(keys.keySet()),
                  "only postgresql, tags, restapi, watchdog and log can be set here",
                  "use `reconfigure` for dynamic settings"),
          "Sections of patroni.yml, which are merged into the node's.");
  private static final Field<String> VALUE =
      Field.required("value", Scalars.TEXT, "Its new value.");

  private static final Field<String> RECEIVER_NAME =
      Field.required(
          "name",
          Scalars.TEXT.that(
              name -> name.matches("[A-Za-z0-9_.-]{1,63}"),
              "invalid application name",
              "use up to 63 letters, digits, periods, hyphens and underscores"),
          "Its application_name.");
  private static final Field<ForeignReceiver.Kind> RECEIVER_KIND =
      Field.required(
          "kind",
          Scalars.oneOf("a kind of replication", ForeignReceiver.Kind.class),
          "physical is pg_receivewal, logical is pg_recvlogical.");

  private FaultSyntax() {}

  /** The verb of a step that injects the fault. */
  static Field<StepAction> verb(FaultType type) {
    return Field.optional(type.yamlName(), shape(type).map(action -> action), type.about());
  }

  private static Shape<? extends StepAction> shape(FaultType type) {
    return switch (type) {
      case POWER_OFF -> onNodes(type, PowerOff::new);
      case KILL -> PartSyntax.parts(type, PartSyntax.KILLABLE, Kill::new);
      case STOP -> PartSyntax.parts(type, PartSyntax.STOPPABLE, Stop::new);
      case RESTART ->
          PartSyntax.exactlyOnePart(type, PartSyntax.RESTARTABLE, DOWN_FOR)
              .map(values ->
                  PartSyntax.on(
                      type, values, member -> new Restart(member, values.need(DOWN_FOR))));
      case PAUSE -> PartSyntax.parts(type, PartSyntax.PAUSABLE, Pause::new);
      case CUT ->
          LinkSyntax.form(type, FaultSyntax::checkManner, BY)
              .map(values ->
                  new StepAction.OnFlows(
                      type, LinkSyntax.links(values), flows -> new Cut(flows, values.need(BY))));
      case SLOW ->
          onLinks(
              type,
              FaultSyntax::checkJitter,
              (links, values) ->
                  new Slow(links, values.need(LATENCY), values.get(JITTER, Duration.ZERO)),
              LATENCY,
              JITTER);
      case THROTTLE ->
          onLinks(
              type,
              LinkSyntax.ANY,
              (links, values) -> new Throttle(links, values.need(AT_MOST)),
              AT_MOST);
      case RESET -> onLinks(type, LinkSyntax.ANY, (links, _) -> new Reset(links));
      case SLICE ->
          onLinks(
              type,
              LinkSyntax.ANY,
              (links, values) ->
                  new Slice(links, values.need(AVERAGE_BYTES), values.need(PAUSE_BETWEEN)),
              AVERAGE_BYTES,
              PAUSE_BETWEEN);
      case FILL_DISK -> onNodes(type, FillDisk::new);
      case SLOW_DISK -> SlowDiskSyntax.SHAPE;
      case SKEW -> onNodes(type, (node, values) -> new Skew(node, values.need(OFFSET)), OFFSET);
      case PROMOTE_SERVER -> onNodes(type, PromoteServer::new);
      case REVOKE_LEASE -> onNodes(type, RevokeLease::new);
      case EXPIRE_CERTIFICATE -> onMembers(type, EXPIRES_IN, ExpireCertificate::new);
      case LIMIT_CPU -> onMembers(type, CPU_SHARE, LimitCpu::new);
      case LIMIT_MEMORY -> onMembers(type, SPARE, LimitMemory::new);
      case CHANGE_ADDRESS ->
          TargetSyntax.TARGET.map(target -> onMembers(type, target, ChangeAddress::new));
      case CONFIGURE_AGENT ->
          onNodes(
              type, (node, values) -> new ConfigureAgent(node, values.need(SETTINGS)), SETTINGS);
      case FOREIGN_RECEIVER ->
          onNodes(
              type,
              (node, values) ->
                  new ForeignReceiver(node, values.need(RECEIVER_NAME), values.need(RECEIVER_KIND)),
              RECEIVER_NAME,
              RECEIVER_KIND);
      case DRAIN -> onNodes(type, Drain::new);
      case CUT_API -> onNodes(type, CutApi::new);
      case STOP_OPERATOR ->
          Form.of("`" + type.yamlName() + "`")
              .map(_ -> new StepAction.OnKeys(type, new StopOperator()));
      case CUT_DNS -> onNodes(type, CutDns::new);
      case ROTATE_CERTIFICATE ->
          TargetSyntax.TARGET.map(target -> onMembers(type, target, RotateCertificate::new));
      case REVOKE_ACCESS ->
          Scalars.oneOf("a key", List.of(DeleteKeys.Keys.LEADER))
              .map(_ -> new StepAction.OnKeys(type, new RevokeAccess()));
      case WIPE -> TargetSyntax.TARGET.map(target -> onMembers(type, target, Wipe::new));
      case HANG_DISK, FAIL_DISK ->
          TargetSyntax.TARGET.map(target ->
              onMembers(
                  type, target, member -> new BrokenDisk(member, type == FaultType.HANG_DISK)));
      case CUT_ARCHIVE ->
          onNodes(
              type,
              (node, values) -> new CutArchive(node, values.need(ARCHIVE_BY) == Cut.Manner.STALL),
              ARCHIVE_BY);
      case SLOW_ARCHIVE ->
          onNodes(type, (node, values) -> new SlowArchive(node, values.need(DELAY)), DELAY);
      case DISTURB_CALLS ->
          onNodes(
              type,
              (node, values) -> new DisturbCalls(node, values.need(SHARE), values.get(ONLY)),
              SHARE,
              ONLY);
      case WRITE_KEY ->
          Form.of("`" + type.yamlName() + "`", KEY, VALUE)
              .partly()
              .map(values ->
                  new StepAction.OnKeys(type, new WriteKey(values.need(KEY), values.need(VALUE))));
      case STORE_SNAPSHOT ->
          Scalars.oneOf("a use of the snapshot", StoreSnapshot.Use.class)
              .map(use -> new StepAction.OnKeys(type, new StoreSnapshot(use)));
      case SQL -> CommandSyntax.SQL;
      case EXEC -> CommandSyntax.EXEC;
      case DELETE_KEYS ->
          Scalars.oneOf("keys", DeleteKeys.Keys.class)
              .map(keys -> new StepAction.OnKeys(type, new DeleteKeys(keys)));
    };
  }

  private static StepAction onMembers(
      FaultType type, Target target, Function<Component, Fault> fault) {
    return new StepAction.OnComponents(type, StepAction.Part.WHOLE, target, fault);
  }

  private static <T> Shape<StepAction> onMembers(
      FaultType type, Field<T> parameter, BiFunction<Component, T, Fault> fault) {
    return Form.of("`" + type.yamlName() + "`", MEMBER, parameter)
        .partly()
        .map(values ->
            onMembers(
                type, values.need(MEMBER), member -> fault.apply(member, values.need(parameter))));
  }

  /** A fault written with its target alone. */
  private static Shape<StepAction> onNodes(FaultType type, Function<NodeName, Fault> fault) {
    return TargetSyntax.TARGET.map(target -> new StepAction.OnNodes(type, target, fault));
  }

  private static Shape<StepAction> onNodes(
      FaultType type, BiFunction<NodeName, Values, Fault> fault, Field<?>... parameters) {
    Field<?>[] fields =
        Stream.concat(Stream.of(NODE), Stream.of(parameters)).toArray(Field<?>[]::new);
    return Form.of("`" + type.yamlName() + "`", fields)
        .partly()
        .map(values ->
            new StepAction.OnNodes(type, values.need(NODE), node -> fault.apply(node, values)));
  }

  private static Shape<StepAction> onLinks(
      FaultType type,
      LinkSyntax.Rule rule,
      BiFunction<List<Link>, Values, Fault> fault,
      Field<?>... parameters) {
    return LinkSyntax.form(type, rule, parameters)
        .map(values ->
            new StepAction.OnLinks(
                type, LinkSyntax.links(values), links -> fault.apply(links, values)));
  }

  private static void checkManner(Values values, Problems problems) {
    if (LinkSyntax.links(values).oneWay() && values.need(BY) == Cut.Manner.REFUSAL) {
      problems.add(
          values.positionOf(BY),
          "`by: refusal` cannot cut one direction only",
          "use `between` and `and`, or `by: silence`");
    }
  }

  private static void checkJitter(Values values, Problems problems) {
    if (values.get(JITTER, Duration.ZERO).compareTo(values.need(LATENCY)) > 0) {
      problems.add(
          values.positionOf(JITTER),
          "the jitter is longer than the latency",
          "reduce `jitter` or increase `latency`");
    }
  }
}
