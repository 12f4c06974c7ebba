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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The key {@code route} of an environment file. */
final class RouteForm {
  private static final Shape<List<Located<NodeName>>> NAMES =
      Shapes.oneOrMore("names", MemberNames.SHAPE);

  static final Field<List<Located<NodeName>>> THROUGH =
      Field.optional("through", NAMES, "The proxies and poolers between clients and nodes.");
  static final Field<List<Located<NodeName>>> WRITES =
      Field.optional(
          "writes",
          NAMES,
          "Where clients connect for writes, in order of preference: members of `through`, or"
              + " nodes whose containers run a proxy. Required except in a draft.");
  static final Field<List<Located<NodeName>>> READS =
      Field.optional(
          "reads", NAMES, "Where clients connect for reads from replicas. Default: nowhere.");
  private static final Field<Boolean> READS_INCLUDE_PRIMARY =
      Field.optional(
          "reads-include-primary",
          Scalars.SWITCH,
          "Whether reads are meant to reach the primary too; always so if reads and writes"
              + " share a port and a database, as with Pgpool-II.");
  private static final Field<String> WRITES_DATABASE =
      Field.optional("writes", Scalars.TEXT, "The database that clients name for writes.");
  private static final Field<String> READS_DATABASE =
      Field.optional("reads", Scalars.TEXT, "The database that clients name for reads.");
  private static final Field<Values> DATABASES =
      Field.optional(
          "databases",
          Form.of("`databases`", WRITES_DATABASE, READS_DATABASE),
          "The names under which a pooler offers the workload's database, if they differ.");

  /** Empty for {@code direct}. */
  static final Field<Optional<Values>> ROUTE =
      Field.optional(
          "route",
          Shapes.either(
              node -> node instanceof LocatedNode.Mapping,
              Form.of("`route`", THROUGH, WRITES, READS, READS_INCLUDE_PRIMARY, DATABASES)
                  .map(Optional::of),
              Scalars.scalar(
                  "`direct` or a mapping",
                  Shape.schema("enum", List.of("direct")),
                  "write `direct`, or a mapping such as { through: [pooler, proxy], writes: pooler"
                      + " }",
                  text ->
                      Optional.of(Optional.<Values>empty()).filter(_ -> text.equals("direct")))),
          "`direct` if clients have a list of the nodes instead of a proxy. A mapping describes the"
              + " route of a Compose project.");

  /** The same key in a scenario, which cannot change a Compose environment. */
  static final Field<Optional<Values>> CHANGED_ROUTE =
      Field.optional(
          ROUTE.name(),
          Scalars.oneOf("a route", new LinkedHashMap<>(Map.of("direct", Optional.<Values>empty()))),
          "Clients have a list of the nodes instead of a proxy.");

  private RouteForm() {}

  /**
   * The route of a file that has this key.
   *
   * @param settings those of every proxy
   */
  static ClientRoute read(Values file, ProxyPlan settings) {
    if (mapping(file).isEmpty()) {
      return new ClientRoute.Direct(hasPortForWrites(file));
    }
    return new ClientRoute.Hops(
        names(file, THROUGH).stream().map(name -> settings.named(name.value())).toList(),
        entries(file, WRITES, WRITES_DATABASE),
        entries(file, READS, READS_DATABASE),
        mapping(file).flatMap(route -> route.get(READS_INCLUDE_PRIMARY)).orElse(false),
        file.get(EnvironmentForm.PROXY).flatMap(proxy -> proxy.get(EnvironmentForm.BALANCE)));
  }

  /** The names at {@code key} of the file's route. */
  static List<Located<NodeName>> names(Values file, Field<List<Located<NodeName>>> key) {
    return mapping(file).flatMap(route -> route.get(key)).orElse(List.of());
  }

  private static Optional<Values> mapping(Values file) {
    return file.get(ROUTE).flatMap(route -> route);
  }

  private static ClientRoute.Entries entries(
      Values file, Field<List<Located<NodeName>>> members, Field<String> database) {
    return new ClientRoute.Entries(
        names(file, members).stream().map(Located::value).toList(),
        mapping(file).flatMap(route -> route.get(DATABASES)).flatMap(names -> names.get(database)));
  }

  /** Without a proxy, such a port is that of a pooler in the nodes' containers. */
  private static boolean hasPortForWrites(Values file) {
    return file.get(ComposeForm.COMPOSE).stream()
        .flatMap(compose -> {
          SortedMap<String, Values> members =
              compose.get(ComposeForm.MEMBER_PORTS, new TreeMap<>());
          return Stream.concat(compose.get(ComposeForm.PORTS).stream(), members.values().stream());
        })
        .anyMatch(ports -> ports.get(ComposeForm.WRITES_PORT, Optional.empty()).isPresent());
  }
}
