package dev.ordeal.language;

import dev.ordeal.checks.Check;
import dev.ordeal.environment.BackgroundJob;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.promises.Capability;
import dev.ordeal.promises.PromiseType;
import dev.ordeal.promises.Promises;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Shapes;
import dev.ordeal.yaml.Values;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The keys and values of scenario files. */
final class ScenarioForm {
  /**
   * HAProxy admits 500 sessions per server; the rest is for extra clients that step in while others
   * are stalled.
   */
  static final int MOST_CLIENTS = 400;

  static final Field<Double> WRITES = rate("writes", "Rows appended through the primary port.");
  static final Field<Integer> WRITERS =
      Field.optional(
          "writers", Scalars.count(1, MOST_CLIENTS), "The number of clients that write.");
  static final Field<Double> READS = rate("reads", "Reads through the replica port.");
  static final Field<Integer> READERS =
      Field.optional("readers", Scalars.count(1, MOST_CLIENTS), "The number of clients that read.");
  static final Field<Double> REGISTERS =
      rate("registers", "Operations on registers, for `registers-linearizable`.");
  static final Field<Integer> REGISTER_KEYS =
      Field.optional("register-keys", Scalars.count(1, 64), "The number of registers.");
  static final Field<Integer> LONG_SESSIONS =
      Field.optional(
          "long-sessions",
          Scalars.count(1, 100),
          "Sessions that are opened before the first step and kept open.");
  static final Field<Duration> STATEMENT_LIMIT =
      Field.optional("statement-limit", Scalars.DURATION, "How long a client waits for an answer.");
  static final Field<Duration> QUEUE_LIMIT =
      Field.optional(
          "queue-limit",
          Scalars.DURATION,
          "How long an operation waits for a free client before it fails.");
  static final Field<WorkloadPlan.Reconnect> RECONNECT =
      Field.optional(
          "reconnect",
          Scalars.oneOf("a way to reconnect", WorkloadPlan.Reconnect.class),
          "How clients reconnect after an outage: one-by-one, as a pool does, or all-at-once.");
  static final Field<Boolean> BESIDE_NODES =
      Field.optional(
          "beside-nodes",
          Scalars.SWITCH,
          "Whether one more client per node writes directly to it, bypassing the proxy.");
  static final Field<Integer> IDLE_CLIENTS =
      Field.optional(
          "idle-clients",
          Scalars.count(1, 100_000),
          "Clients that keep a session through the primary port and rarely use it.");
  static final Field<Duration> IDLE_INTERVAL =
      Field.optional(
          "idle-interval", Scalars.DURATION, "The time between two queries of an idle client.");
  static final Duration USUAL_IDLE_INTERVAL = Duration.ofSeconds(10);
  static final Field<Duration> IDLE_LOGIN_LIMIT =
      Field.optional(
          "idle-login-limit", Scalars.DURATION, "How long an idle client waits for a login.");
  static final Field<WorkloadPlan.ApplicationLoad> APPLICATION =
      Field.optional(
          "application", ApplicationForm.SHAPE, "Your application, called at a fixed rate.");
  static final Field<List<BackgroundJob>> BACKGROUND =
      Field.optional(
          "background",
          BackgroundForm.SHAPE,
          "Work on the environment's `data`, which is not judged.");
  static final Field<ConsumerPlan> CONSUMER =
      Field.optional("consumer", ConsumerPlan.SHAPE, "Reads the writes from a logical slot.");
  static final Form WORKLOAD_FORM =
      Form.of(
          "`workload`",
          WRITES,
          WRITERS,
          READS,
          READERS,
          REGISTERS,
          REGISTER_KEYS,
          LONG_SESSIONS,
          STATEMENT_LIMIT,
          QUEUE_LIMIT,
          RECONNECT,
          BESIDE_NODES,
          IDLE_CLIENTS,
          IDLE_INTERVAL,
          IDLE_LOGIN_LIMIT,
          APPLICATION,
          BACKGROUND,
          CONSUMER);

  static final Field<List<Located<String>>> BREAKS =
      promises("breaks", "Promises that are broken.");
  static final Field<List<Located<String>>> MAY_BREAK =
      promises("may-break", "Promises that are broken in some runs and held in others.");
  static final Field<List<Located<String>>> INCONCLUSIVE =
      promises(
          "inconclusive",
          "Promises that are inconclusive; if also under `may-break`, any outcome is expected.");
  static final Field<String> BECAUSE =
      Field.required("because", Scalars.TEXT, "The reason, in a sentence.");
  static final Form EXPECTED_FORM =
      Form.of("an entry of `expected`", BREAKS, MAY_BREAK, INCONCLUSIVE, BECAUSE);

  static final Field<String> SCENARIO = Field.required("scenario", Scalars.TEXT, "The title.");
  static final Field<String> ABOUT =
      Field.optional("about", Scalars.TEXT, "What happens, and what the scenario shows.");
  static final Field<String> INCIDENT =
      Field.optional(
          "incident",
          Scalars.TEXT.that(
              text -> text.matches("https?://\\S+"),
              "`incident` must be a link",
              "use a URL that starts with https://"),
          "A link to the incident that the scenario reproduces.");
  static final Field<LocatedNode> ENVIRONMENT =
      Field.required(
          "environment",
          environment(),
          "The name or file path of an environment, or changes to one.");
  static final List<Capability> PRECONDITIONS =
      List.of(
          Capability.SYNCHRONOUS_MODE,
          Capability.STRICT_MODE,
          Capability.QUORUM_MODE,
          Capability.FAILSAFE_MODE,
          Capability.FIVE_STORE_MEMBERS);
  private static final List<Capability> NEEDS_WORDS =
      Stream.concat(
              PRECONDITIONS.stream(),
              Stream.of(
                  Capability.TWO_REPLICAS,
                  Capability.FAST_FAILOVER,
                  Capability.ARCHIVE,
                  Capability.REPLICATED_STORE,
                  Capability.REFERENCE_AGENT,
                  Capability.PATRONI,
                  Capability.SECURITY,
                  Capability.POOLER,
                  Capability.BLOCK_STORAGE,
                  Capability.VIRTUAL_ADDRESS,
                  Capability.SEVERAL_PROXIES,
                  Capability.DIRECT_ROUTE,
                  Capability.REAL_PROGRAMS))
          .toList();
  static final Field<List<Located<Capability>>> NEEDS =
      Field.optional(
          "needs",
          Shapes.oneOrMore("needs", Scalars.oneOf("a need", NEEDS_WORDS).located()),
          "What an environment must have for the scenario to apply.");
  static final Field<Values> WORKLOAD =
      Field.required("workload", WORKLOAD_FORM, "The load of the clients.");
  static final Field<String> FIRST_LEADER =
      Field.optional("first-leader", Scalars.TEXT, "The node that leads when the run begins.");
  static final Field<Duration> WARM_UP =
      Field.optional("warm-up", Scalars.DURATION, "How long load runs before the first step.");
  static final Field<Boolean> OFFSET =
      Field.optional(
          "offset",
          Scalars.oneOf("an offset", Offset.class).map(Offset.DRAWN::equals),
          "Whether the first step waits for a random part of the agent's `loop_wait`.");
  static final Field<Duration> SETTLE =
      Field.optional("settle", Scalars.DURATION, "How long settling may take after healing.");
  static final Field<Boolean> MISSING_TARGET =
      Field.optional(
          "missing-target",
          Scalars.oneOf("an action for a missing target", MissingTarget.class)
              .map(MissingTarget.SKIP::equals),
          "What happens to a step if no running member matches its target.");
  static final Field<List<Located<Scenario.DisabledSensor>>> SENSORS_OFF =
      Field.optional(
          "sensors-off",
          Shapes.partlyListOf("sensors", ActionSyntax.LOCATED_SENSOR_OFF),
          "Sensors that are off during the whole run.");
  static final Field<List<Step>> STEPS =
      Field.required("steps", new StepList(), "Faults, operations and conditions, in order.");
  static final List<Field<Check>> EACH_PROMISE =
      Promises.ALL.stream().map(PromiseType::field).toList();
  static final Field<Values> PROMISES =
      Field.required(
          "promises", new Form("`promises`", List.copyOf(EACH_PROMISE)), "The promises to judge.");
  static final Field<List<DefaultPromises.Harm>> ALLOW =
      Field.optional(
          "allow",
          Shapes.oneOrMore("harms", Scalars.oneOf("a harm", DefaultPromises.Harm.class)),
          "What the scenario does not forbid by default; it is still reported.");

  static final Field<java.util.SortedMap<String, Values>> EXPECTED =
      Field.optional(
          "expected",
          Shapes.partlyMapOf("expected outcomes by agent", EXPECTED_FORM),
          "Known outcomes by agent: `reference`, `patroni` or `any`; for one store, append"
              + " -on-STORE.");

  static final Form FILE =
      Form.of(
          "a scenario",
          SCENARIO,
          ABOUT,
          INCIDENT,
          ENVIRONMENT,
          NEEDS,
          WORKLOAD,
          AlertsForm.ALERTS,
          FIRST_LEADER,
          WARM_UP,
          OFFSET,
          SETTLE,
          MISSING_TARGET,
          SENSORS_OFF,
          STEPS,
          PROMISES,
          ALLOW,
          EXPECTED);

  private ScenarioForm() {}

  private static Field<Double> rate(String name, String about) {
    return Field.optional(
        name,
        Scalars.RATE.that(
            rate -> rate > 0 && rate <= 2000,
            "the rate must be above 0/s and at most 2000/s",
            "use a value such as 200/s"),
        about);
  }

  private static Field<List<Located<String>>> promises(String name, String about) {
    return Field.optional(name, Shapes.oneOrMore("promises", Scalars.TEXT.located()), about);
  }

  private enum Offset {
    DRAWN,
    NONE
  }

  private enum MissingTarget {
    INCONCLUSIVE,
    SKIP
  }

  /** Kept unparsed, because its meaning depends on the environment it is based on. */
  private static Shape<LocatedNode> environment() {
    return Shape.of(
        () ->
            Shape.schema(
                "anyOf",
                List.of(Shape.schema("type", "string"), EnvironmentReader.schemaOfChanges())),
        (node, problems) ->
            node instanceof LocatedNode.Sequence
                ? problems.none(
                    node.position(),
                    "expected an environment, not a list",
                    "give its name or the path of its file")
                : Optional.of(node));
  }
}
