package dev.ordeal.environment.plan;

import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Shapes;
import dev.ordeal.yaml.Values;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.stream.Stream;

/** The keys below {@code compose} in an environment file. */
final class ComposeForm {
  private static final int HIGHEST_PORT = 65535;

  static final Field<List<Located<String>>> COMPOSE_FILE =
      Field.required(
          "file",
          Shapes.oneOrMore("files", Scalars.TEXT.located()),
          "The Compose file, or several as with -f; paths are relative to this file.");
  static final Field<List<String>> PROFILES =
      Field.optional(
          "profiles", Shapes.oneOrMore("profiles", Scalars.TEXT), "The active profiles.");
  static final Field<List<Located<String>>> VARIABLES =
      Field.optional(
          "variables",
          Shapes.oneOrMore("files", Scalars.TEXT.located()),
          "The file with Compose's variables (--env-file), or several. Default: .env.");
  static final Field<Boolean> DRAFT =
      Field.optional(
          "draft",
          Scalars.SWITCH,
          "Whether this file was derived from the project's files alone; a run then observes the"
              + " project first.");
  static final Field<SortedMap<String, Located<String>>> SERVICES =
      Field.optional(
          "services",
          Shapes.mapOf("services by member", Scalars.TEXT.located()),
          "The Compose service of each member whose service has a different name.");

  static final Field<List<Located<NodeName>>> STORE_GATEWAYS =
      Field.optional(
          "store-gateways",
          Shapes.oneOrMore("names", MemberNames.SHAPE),
          "The services that pass requests on to the store, such as client agents of Consul.");

  static final Field<Integer> POSTGRESQL_PORT =
      Field.optional("postgresql", port(), "The port of PostgreSQL. Default: 5432.");
  static final Field<Optional<Integer>> REST_PORT =
      Field.optional(
          "rest-api", portOrNone(), "The port of the agents' REST API, or none; usually 8008.");

  /** Those of every kind of store, by their usual numbers. */
  static final SequencedMap<Integer, Field<Integer>> STORE_PORTS = storePorts();

  static final Field<Optional<Integer>> WRITES_PORT =
      Field.optional(
          "writes", portOrNone(), "The proxy's port for the primary, or none. Default: 5000.");
  static final Field<Optional<Integer>> READS_PORT =
      Field.optional(
          "reads", portOrNone(), "The proxy's port for replicas, or none. Default: 5001.");
  static final Field<Optional<Integer>> STATISTICS_PORT =
      Field.optional(
          "statistics", portOrNone(), "The port of HAProxy's statistics page. Default: none.");
  private static final List<Field<?>> KNOWN_PORTS =
      Stream.<Collection<? extends Field<?>>>of(
              List.of(POSTGRESQL_PORT, REST_PORT),
              STORE_PORTS.values(),
              List.of(WRITES_PORT, READS_PORT, STATISTICS_PORT))
          .<Field<?>>flatMap(Collection::stream)
          .toList();
  static final Field<Values> PORTS =
      Field.optional(
          "ports",
          new Form("`ports`", KNOWN_PORTS),
          "Where the members listen inside their containers.");
  static final Field<List<Integer>> OTHER_PORTS =
      Field.optional(
          "other",
          Shapes.oneOrMore("ports", port()),
          "Further ports to which other members connect, so that faults affect them too.");
  static final Field<SortedMap<String, Values>> MEMBER_PORTS =
      Field.optional(
          "member-ports",
          Shapes.mapOf(
              "ports by member",
              new Form(
                  "the ports of a member",
                  Stream.<Field<?>>concat(KNOWN_PORTS.stream(), Stream.of(OTHER_PORTS)).toList())),
          "The ports of single members; they override `ports`.");

  static final Field<String> KEYS =
      Field.optional(
          "keys",
          Scalars.TEXT.that(
              text -> text.matches("/?[^/\\s]+(/[^/\\s]+)*/?"),
              "invalid key prefix",
              "use Patroni's namespace and scope, such as /service/demo/"),
          "The prefix of the agents' keys in the store, such as /service/demo/.");

  static final Field<String> USER = Field.required("user", Scalars.TEXT, "The name of the user.");
  static final Field<PasswordSource> PASSWORD =
      Field.required(
          "password",
          PasswordSource.SHAPE,
          "The password, or preferably a reference to it: a Compose variable ${NAME} or a file.");
  static final Field<String> DATABASE =
      Field.optional("database", Scalars.TEXT, "The database. Default: postgres.");
  static final Field<String> WORKLOAD_DATABASE =
      Field.optional(
          "database",
          Scalars.TEXT,
          "The workload's database on the nodes, unless its login names one. Default: postgres.");
  static final Field<Values> CLIENTS =
      Field.optional(
          "clients",
          Form.of("`clients`", USER, PASSWORD, DATABASE),
          "The workload's user; it must be allowed to create a schema. Default: the superuser.");
  static final Field<Values> SUPERUSER =
      Field.optional(
          "superuser",
          Form.of("`superuser`", USER, PASSWORD, DATABASE),
          "A superuser of PostgreSQL, for faults that need one.");
  static final Field<Values> REST_API =
      Field.optional(
          "rest-api",
          Form.of("`rest-api`", USER, PASSWORD),
          "The user of the agents' REST API, for switchovers and restarts.");
  static final Form LOGINS_FORM = Form.of("`logins`", CLIENTS, SUPERUSER, REST_API);
  static final Field<Values> LOGINS =
      Field.optional(
          "logins", LOGINS_FORM, "Logins to use in place of those found in the running copy.");

  static final Field<List<String>> NOT_TESTED =
      Field.optional(
          "not-tested",
          Shapes.oneOrMore("parts", Scalars.TEXT),
          "The parts of the project that runs leave out; every run reports them.");

  /** All of it. */
  static final Field<Values> COMPOSE =
      Field.optional(
          "compose",
          Form.of(
                  "`compose`",
                  COMPOSE_FILE,
                  PROFILES,
                  VARIABLES,
                  DRAFT,
                  SERVICES,
                  STORE_GATEWAYS,
                  PORTS,
                  MEMBER_PORTS,
                  KEYS,
                  WORKLOAD_DATABASE,
                  LOGINS,
                  NOT_TESTED)
              .partly(),
          "The Compose project that this environment copies; `./ordeal adopt` writes this.");

  private ComposeForm() {}

  private static SequencedMap<Integer, Field<Integer>> storePorts() {
    SequencedMap<Integer, Field<Integer>> fields = new LinkedHashMap<>();
    for (StoreKind kind : StoreKind.values()) {
      StorePortKeys.of(kind)
          .forEach((usual, key) -> {
            String about =
                "The port of %s for %s. Default: %d."
                    .formatted(kind.title(), StorePortKeys.purpose(kind, usual), usual);
            fields.put(usual, Field.optional(key, port(), about));
          });
    }
    return fields;
  }

  private static Shape<Integer> port() {
    return Scalars.count(1, HIGHEST_PORT);
  }

  private static Shape<Optional<Integer>> portOrNone() {
    return Shapes.either(
        node -> node instanceof LocatedNode.Scalar scalar && scalar.text().equals("none"),
        Scalars.scalar(
            "`none`",
            Shape.schema("enum", List.of("none")),
            "",
            _ -> Optional.of(Optional.<Integer>empty())),
        port().map(Optional::of));
  }
}
