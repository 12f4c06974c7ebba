package dev.ordeal.environment.plan;

import dev.ordeal.environment.configuration.ImportedFiles;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Shapes;
import dev.ordeal.yaml.Values;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.stream.Stream;

/** The keys of environment files. */
final class EnvironmentForm {
  static final Field<List<Located<NodeName>>> NODES =
      Field.optional(
          "nodes",
          MemberNames.listOrCount("node", 1),
          "How many PostgreSQL nodes there are (node1, node2, ...), or their names.");

  static final Field<Replication.Mode> MODE =
      Field.optional(
          "mode",
          Scalars.oneOf("a replication mode", Replication.Mode.class),
          "Whether commits wait for standbys.");
  static final Field<Integer> STANDBYS =
      Field.optional("standbys", Scalars.count(1, 98), "How many standbys must confirm a commit.");
  static final Field<Long> MAXIMUM_LAG_ON_FAILOVER =
      Field.optional(
          "maximum-lag-on-failover",
          Scalars.SIZE,
          "How many bytes of WAL a candidate for leadership may be behind.");
  static final Form REPLICATION_FORM =
      Form.of("`replication`", MODE, STANDBYS, MAXIMUM_LAG_ON_FAILOVER);
  static final Field<Values> REPLICATION =
      Field.optional("replication", REPLICATION_FORM.partly(), "How commits wait for standbys.");

  static final Field<Values> STORE =
      Field.optional(
          "store", StoreForm.SHAPE, "The configuration store (DCS) that holds the leader key.");

  static final Field<Located<NodeName>> PROXY_NAME =
      Field.optional("name", MemberNames.SHAPE, "The name of the proxy.");
  static final Field<Integer> PROXY_COUNT =
      Field.optional(
          "count", Scalars.count(1, 9), "How many proxies there are; several get numbered names.");
  static final Field<ProxyPlan.Balance> BALANCE =
      Field.optional(
          "balance",
          Scalars.oneOf("a balance algorithm", ProxyPlan.Balance.class),
          "How connections for reads are distributed over the replicas.");
  static final Field<ProxyPlan.Check> CHECK =
      Field.optional(
          "check",
          Scalars.oneOf("a health check", ProxyPlan.Check.class),
          "http queries each agent for its role; tcp only checks the port, a common mistake.");
  static final Field<Duration> CHECK_INTERVAL =
      Field.optional(
          "check-interval",
          Scalars.milliseconds("HAProxy", Duration.ofMillis(1), Duration.ofDays(24)),
          "How often each server is checked.");
  static final Field<Integer> FALL =
      Field.optional(
          "fall", Scalars.count(1, 100), "Failed checks in a row that mark a server down.");
  static final Field<Integer> RISE =
      Field.optional(
          "rise", Scalars.count(1, 100), "Successful checks in a row that mark a server up.");
  static final Field<Boolean> SHUTDOWN_SESSIONS =
      Field.optional(
          "shutdown-sessions",
          Scalars.SWITCH,
          "Whether open sessions are closed when their server is marked down.");
  static final Field<Long> MAXIMUM_LAG =
      Field.optional(
          "maximum-lag", Scalars.SIZE, "Replicas further behind get no reads; 0B for no limit.");
  static final Field<Values> PROXY = proxy();

  static final Field<AgentPlan.Kind> KIND =
      Field.optional(
          "kind", Scalars.oneOf("a kind of agent", AgentPlan.Kind.OWN), "Which agent runs.");

  /** Only copies of compose files have other agents, and no scenario changes a copy. */
  private static final Field<AgentPlan.Kind> ANY_KIND =
      Field.optional(
          "kind",
          Scalars.oneOf("a kind of agent", AgentPlan.Kind.class),
          "Which agent runs; `other` is only valid in a Compose environment.");

  static final Field<Duration> TTL =
      Field.optional(
          "ttl",
          Scalars.DURATION,
          "The leader key's time to live; at least 20s for Patroni, 2s for the reference agent.");
  static final Field<Duration> LOOP_WAIT =
      Field.optional(
          "loop-wait",
          Scalars.DURATION,
          "The time between cycles; at least 1s for Patroni, 500ms for the reference agent.");
  static final Field<Duration> RETRY_TIMEOUT =
      Field.optional(
          "retry-timeout",
          Scalars.DURATION,
          "How long the agent retries requests to store and server; at least 3s for Patroni.");
  static final Field<SortedMap<String, String>> CONFIGURATION =
      Field.optional(
          "configuration",
          Shapes.mapOf("the agent's configuration", Shapes.ANYTHING),
          "Other keys of the dynamic configuration, such as failsafe_mode.");
  static final Field<SortedMap<String, AgentPlan.Kind>> EXCEPT =
      Field.optional(
          "except",
          Shapes.mapOf(
              "nodes with another agent", Scalars.oneOf("a kind of agent", AgentPlan.Kind.OWN)),
          "Nodes that run another agent.");
  static final Field<SortedMap<String, SortedMap<String, String>>> TAGS =
      Field.optional(
          "tags",
          Shapes.mapOf(
              "tags of nodes",
              Shapes.mapOf(
                  "tags",
                  Scalars.scalar(
                      "the value of a tag",
                      anyScalar(),
                      "write it as in patroni.yml",
                      EnvironmentForm::tagValue))),
          "Patroni's tags of nodes, such as nofailover.");
  static final Field<Values> AGENT = agent(KIND);

  static final Field<SortedMap<String, String>> PARAMETERS =
      Field.optional(
          "parameters",
          Shapes.mapOf(
              "PostgreSQL parameters",
              Scalars.scalar(
                  "the value of a parameter",
                  anyScalar(),
                  "write it as in postgresql.conf",
                  Optional::of)),
          "PostgreSQL parameters, as in postgresql.conf.");
  static final Form POSTGRESQL_FORM = Form.of("`postgresql`", PARAMETERS);
  static final Field<Values> POSTGRESQL =
      Field.optional("postgresql", POSTGRESQL_FORM.partly(), "The PostgreSQL servers.");

  static final Field<Long> DISK =
      Field.optional(
          "disk",
          Scalars.SIZE.that(
              size -> size >= 256L << 20 && size <= 1L << 40 && size % (1 << 20) == 0,
              "invalid size for a data volume",
              "use 256MB to 1TB, in whole megabytes"),
          "The size of each node's data volume, which fill-disk fills.");

  private static final String ARCHIVE_COMMAND = "wal-archive put %p %f";

  /** The nodes' {@code archive_command}. */
  static final Field<Optional<String>> ARCHIVE =
      Field.optional(
          "archive",
          Shapes.either(
              node ->
                  node instanceof LocatedNode.Scalar word
                      && !word.text().matches("(?i)on|off|true|false"),
              Scalars.scalar(
                  "`on`, `off` or `pgbackrest`",
                  Shape.schema("enum", List.of("pgbackrest")),
                  "",
                  text ->
                      Optional.of(Optional.of(ARCHIVE_COMMAND + " pgbackrest"))
                          .filter(_ -> text.equalsIgnoreCase("pgbackrest"))),
              Scalars.SWITCH.map(on -> Optional.of(ARCHIVE_COMMAND).filter(_ -> on))),
          "Whether the nodes archive WAL to a shared volume, and restore from it; `pgbackrest` does"
              + " so with that program.");

  static final Field<String> BASED_ON =
      Field.required(
          "based-on", Scalars.TEXT, "The name or file path of the environment to change.");

  /** An environment file. */
  static final Form FILE =
      new Form(
          "an environment",
          Stream.<Field<?>>concat(
                  Stream.of(
                      NODES,
                      REPLICATION,
                      STORE,
                      proxy(
                          configurationFile("haproxy.cfg"),
                          Field.optional(
                              ImportedFiles.NODE_FILES,
                              ImportedFiles.PATHS,
                              "The patroni.yml of further nodes, with whose ports your haproxy.cfg"
                                  + " is compared.")),
                      RouteForm.ROUTE,
                      agent(
                          ANY_KIND,
                          configurationFile(
                              "patroni.yml, or the output of `patronictl show-config`")),
                      POSTGRESQL,
                      DISK,
                      StoragePlan.STORAGE,
                      StoragePlan.DATA,
                      StoragePlan.CHECKSUMS,
                      ARCHIVE,
                      PoolerPlan.POOLER,
                      VirtualAddressPlan.KEY,
                      SecurityForm.SECURITY,
                      Versions.VERSIONS,
                      ComposeForm.COMPOSE),
                  ClusterForms.ALL.stream().map(ClusterForm::section))
              .toList());

  /** Changes to an environment, within a scenario. */
  static final Form CHANGES =
      Form.of(
          "`environment`",
          BASED_ON,
          NODES,
          REPLICATION,
          STORE,
          PROXY,
          RouteForm.CHANGED_ROUTE,
          AGENT,
          POSTGRESQL,
          DISK,
          StoragePlan.STORAGE,
          StoragePlan.DATA,
          StoragePlan.CHECKSUMS,
          ARCHIVE,
          PoolerPlan.POOLER,
          VirtualAddressPlan.KEY,
          SecurityForm.SECURITY,
          Versions.VERSIONS);

  private EnvironmentForm() {}

  private static Field<Values> proxy(Field<?>... more) {
    List<Field<?>> fields =
        new ArrayList<>(
            List.of(
                PROXY_NAME,
                PROXY_COUNT,
                BALANCE,
                CHECK,
                CHECK_INTERVAL,
                FALL,
                RISE,
                SHUTDOWN_SESSIONS,
                MAXIMUM_LAG));
    fields.addAll(ProxyTimesForm.FIELDS);
    fields.addAll(ProxyOptions.FIELDS);
    fields.addAll(List.of(more));
    return Field.optional(
        "proxy", new Form("`proxy`", fields).partly(), "HAProxy, through which clients connect.");
  }

  private static Field<Values> agent(Field<AgentPlan.Kind> kind, Field<?>... more) {
    List<Field<?>> fields =
        new ArrayList<>(List.of(kind, TTL, LOOP_WAIT, RETRY_TIMEOUT, CONFIGURATION, EXCEPT, TAGS));
    fields.addAll(List.of(more));
    return Field.optional(
        "agent",
        new Form("`agent`", fields).partly(),
        "The high-availability agent on every node.");
  }

  /** The key is replaced by the file's settings before an environment is read. */
  private static Field<String> configurationFile(String what) {
    return Field.optional(
        ImportedFiles.KEY,
        Scalars.TEXT,
        "Your " + what + ", whose settings are imported; the keys next to this one override them.");
  }

  private static SequencedMap<String, Object> anyScalar() {
    return new LinkedHashMap<>(Shape.schema("type", List.of("string", "number", "boolean")));
  }

  /** YAML's other spellings of booleans become {@code true} and {@code false}. */
  private static Optional<String> tagValue(String text) {
    return Optional.of(
        text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")
            ? text.toLowerCase(Locale.ROOT)
            : text);
  }
}
