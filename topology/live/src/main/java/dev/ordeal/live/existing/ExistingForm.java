package dev.ordeal.live.existing;

import com.google.common.net.HostAndPort;
import dev.ordeal.environment.plan.ClusterForm;
import dev.ordeal.environment.plan.DatabaseUrl;
import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.environment.plan.MemberNames;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Shapes;
import dev.ordeal.yaml.Values;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The key {@code existing} of an environment file. */
public final class ExistingForm implements ClusterForm {
  private static final String ADDRESS =
      "(\\w[\\w.-]*|\\[\\p{XDigit}*:[\\p{XDigit}:.]+]):([1-5]?\\d{1,4}|6[0-4]\\d{3}|65[0-4]\\d\\d)";
  private static final Shape<DatabaseUrl> URL =
      Shape.of(
          Scalars.TEXT::schema,
          (node, problems) ->
              Scalars.TEXT
                  .read(node, problems)
                  .flatMap(text -> {
                    try {
                      return Optional.of(DatabaseUrl.parse(text))
                          .filter(url -> url.passwords().isEmpty())
                          .or(() ->
                              problems.none(
                                  node.position(),
                                  "the URL has a password",
                                  "use PGPASSWORD or ~/.pgpass"));
                    } catch (IllegalArgumentException e) {
                      return problems.none(
                          node.position(),
                          String.valueOf(e.getMessage()),
                          "write it as postgresql://user@host:5432/database");
                    }
                  }));

  private static final Field<String> CLUSTER =
      Field.optional("cluster", Scalars.TEXT, "Its name for --confirm; under Patroni, the scope.");
  private static final Field<String> IDENTIFIER =
      Field.optional(
          "system-identifier",
          matching("\\d{1,20}", "7431582201937486921"),
          "That of pg_control_system().");
  private static final Field<DatabaseUrl> WRITES =
      Field.required("writes", URL, "The URL that clients use for writes.");
  private static final Field<DatabaseUrl> READS =
      Field.optional("reads", URL, "The URL that clients use for reads from replicas.");
  private static final Field<String> POSTGRESQL =
      Field.required("postgresql", matching(ADDRESS, "db1:5432"), "The address of its server.");
  private static final Field<String> REST_API =
      Field.optional(
          "rest-api",
          matching("https?://" + ADDRESS, "http://db1:8008"),
          "The URL of its Patroni.");
  private static final Field<String> HOST =
      Field.optional(
          "host",
          Scalars.TEXT,
          "Its machine, as ssh or your commands know it. Default: the host of its server.");
  private static final Field<SortedMap<String, Values>> MEMBERS =
      Field.optional(
          "members",
          Shapes.mapOf("members", Form.of("a member", POSTGRESQL, REST_API, HOST))
              .that(
                  all ->
                      MemberNames.ofServices(List.copyOf(all.keySet())).entrySet().stream()
                          .allMatch(name -> name.getKey().equals(name.getValue().value())),
                  "a member has an invalid name",
                  "use lowercase letters, digits and hyphens, such as node1"),
          "All PostgreSQL nodes, by name.");
  private static final Field<List<String>> STORE_HEALTH =
      Field.optional(
          "store-health",
          Shapes.listOf(
              "URLs", matching("https?://" + ADDRESS + "/[\\w./?=&-]*", "http://db1:2379/health")),
          "For each member of the store, a URL that answers with status 200 while it is healthy.");
  private static final Field<List<String>> SSH =
      Field.optional(
          "ssh",
          Shapes.listOf("words", Scalars.TEXT)
              .that(words -> !words.isEmpty(), "the command is empty", "begin with ssh"),
          "The ssh command with its options.");
  private static final Field<String> UNIT =
      Field.optional(
          "unit", matching("\\w[\\w@.:-]*", "patroni"), "The systemd service of the agent.");
  private static final Field<Duration> DEADLINE =
      Field.optional(
          "deadline",
          Scalars.milliseconds("a drill", Duration.ofSeconds(5), Duration.ofHours(1)),
          "When a timer undoes a fault.");
  private static final Field<Duration> LIMIT =
      Field.optional(
          "command-limit",
          Scalars.milliseconds("a drill", Duration.ofSeconds(1), Duration.ofSeconds(100)),
          "How long a command may take.");
  private static final Field<String> RUN =
      Field.required("run", Scalars.TEXT, "The shell command that causes the fault.");
  private static final Field<String> UNDO =
      Field.required(
          "undo",
          Scalars.TEXT,
          "The one that ends it. It must be harmless if the fault is not in force.");
  private static final Field<Values> FAULTS =
      Field.optional(
          "faults",
          new Form(
              "`faults`", Stream.of(DrillFault.values()).<Field<?>>map(ExistingForm::key).toList()),
          "What drills may do. Default: nothing.");

  private static final Field<Values> EXISTING =
      Field.optional(
          "existing",
          Form.of(
              "`existing`",
              CLUSTER,
              IDENTIFIER,
              WRITES,
              READS,
              MEMBERS,
              STORE_HEALTH,
              SSH,
              UNIT,
              DEADLINE,
              LIMIT,
              FAULTS),
          "A cluster that already runs.");

  private enum Shipped {
    OFF,
    SYSTEMD
  }

  private record Permission(boolean isGiven, Optional<DrillCommands.Scripts> own) {}

  @Override
  public Field<Values> section() {
    return EXISTING;
  }

  private static Shape<String> matching(String pattern, String example) {
    return Scalars.TEXT.that(
        text -> text.matches(pattern), "invalid value", "write it like " + example);
  }

  private static Field<Permission> key(DrillFault fault) {
    Shape<Permission> shape =
        fault == DrillFault.SWITCHOVER
            ? Scalars.SWITCH.map(on -> new Permission(on, Optional.empty()))
            : Shapes.either(
                node -> node instanceof LocatedNode.Mapping,
                Form.of("`" + fault.word() + "`", RUN, UNDO)
                    .map(own ->
                        new Permission(
                            true,
                            Optional.of(new DrillCommands.Scripts(own.need(RUN), own.need(UNDO))))),
                Scalars.oneOf("a set of commands", Shipped.class)
                    .map(word -> new Permission(word != Shipped.OFF, Optional.empty())));
    return Field.optional(fault.word(), shape, "Risk: " + fault.risk() + ".");
  }

  private static Optional<Permission> permission(Values existing, DrillFault fault) {
    return existing
        .get(FAULTS)
        .flatMap(faults -> faults.get(key(fault)))
        .filter(Permission::isGiven);
  }

  @Override
  public ExistingPlan plan(Values existing) {
    SortedMap<String, ExistingPlan.Member> members = new TreeMap<>();
    existing
        .get(MEMBERS, new TreeMap<>())
        .forEach((name, member) ->
            members.put(
                name, new ExistingPlan.Member(member.need(POSTGRESQL), member.get(REST_API))));
    return new ExistingPlan(
        existing.get(CLUSTER),
        existing.get(IDENTIFIER),
        existing.need(WRITES),
        existing.get(READS),
        members,
        Stream.of(DrillFault.values())
            .filter(fault -> permission(existing, fault).isPresent())
            .toList());
  }

  static DrillCommands commands(Path file, Values existing) {
    Map<String, String> hosts = new TreeMap<>();
    existing
        .get(MEMBERS, new TreeMap<>())
        .forEach((name, member) ->
            hosts.put(
                name, member.get(HOST, HostAndPort.fromString(member.need(POSTGRESQL)).getHost())));
    Map<DrillFault, DrillCommands.Scripts> own = new EnumMap<>(DrillFault.class);
    for (DrillFault fault : DrillFault.values()) {
      permission(existing, fault)
          .flatMap(Permission::own)
          .ifPresent(scripts -> own.put(fault, scripts));
    }
    return new DrillCommands(
        file.toAbsolutePath().normalize(),
        hosts,
        own,
        existing.get(SSH, List.of("ssh")),
        existing.get(UNIT, "patroni"),
        existing.get(DEADLINE, Duration.ofMinutes(5)),
        existing.get(LIMIT, Duration.ofMinutes(1)),
        existing.get(STORE_HEALTH));
  }

  @Override
  public boolean isCommand(List<String> keys) {
    return keys.contains(FAULTS.name())
        ? keys.contains(RUN.name()) || keys.contains(UNDO.name())
        : keys.indexOf(SSH.name()) == 1;
  }

  @Override
  public void check(Values existing, Problems problems) {
    ExistingPlan plan = plan(existing);
    if (!plan.allowed().isEmpty() && (plan.cluster().isEmpty() || plan.members().isEmpty())) {
      problems.add(
          existing.keyOf(FAULTS),
          "faults need `cluster` and `members`",
          "add them, or use `ordeal observe`");
    }
  }
}
