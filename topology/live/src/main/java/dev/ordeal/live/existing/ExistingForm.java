package dev.ordeal.live.existing;

import static dev.ordeal.live.existing.DrillKeys.DEADLINE;
import static dev.ordeal.live.existing.DrillKeys.IDENTIFIER;
import static dev.ordeal.live.existing.DrillKeys.LIMIT;
import static dev.ordeal.live.existing.DrillKeys.READS;
import static dev.ordeal.live.existing.DrillKeys.WRITES;
import static dev.ordeal.live.existing.DrillKeys.matching;

import com.google.common.net.HostAndPort;
import dev.ordeal.environment.plan.ClusterForm;
import dev.ordeal.environment.plan.DatabaseUrl;
import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.environment.plan.MemberNames;
import dev.ordeal.live.existing.DrillKeys.Permission;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Shapes;
import dev.ordeal.yaml.Values;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The key {@code existing} of an environment file. */
public final class ExistingForm implements ClusterForm {
  private static final String ADDRESS =
      "(\\w[\\w.-]*|\\[\\p{XDigit}*:[\\p{XDigit}:.]+]):([1-5]?\\d{1,4}|6[0-4]\\d{3}|65[0-4]\\d\\d)";

  private static final Field<String> CLUSTER =
      Field.optional("cluster", Scalars.TEXT, "Its name for --confirm; under Patroni, the scope.");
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
  private static final Field<String> RESTORE_RUN =
      Field.required(
          "run",
          Scalars.TEXT,
          "The shell command that restores the latest backup, and starts its server.");
  private static final Field<DatabaseUrl> RESTORED =
      Field.required("server", WRITES.shape(), "The URL of that server.");
  private static final Field<Duration> RESTORE_LIMIT =
      Field.optional(
          "limit",
          Scalars.milliseconds("a restore", Duration.ofSeconds(1), Duration.ofHours(24)),
          "How long it may take until that server accepts queries. Default: 1h.");
  private static final Field<Values> RESTORE =
      Field.optional(
          "restore",
          Form.of("`restore`", RESTORE_RUN, RESTORED, RESTORE_LIMIT),
          "How the promise `backup-restores` gets a restored server.");

  private static final DrillKeys.Permissions FAULTS =
      new DrillKeys.Permissions(DrillFault.ON_HOSTS, ExistingForm::permission, DrillFault::risk);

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
              FAULTS.field,
              RESTORE),
          "A cluster that already runs.");

  private enum Shipped {
    OFF,
    SYSTEMD
  }

  @Override
  public Field<Values> section() {
    return EXISTING;
  }

  private static Shape<Permission> permission(DrillFault fault) {
    return fault.isOperation()
        ? Permission.SWITCH
        : Permission.commandsOr(
            fault,
            Scalars.oneOf("a set of commands", Shipped.class)
                .map(word -> new Permission(word != Shipped.OFF, Optional.empty())));
  }

  @Override
  public ExistingPlan plan(Values existing) {
    SortedMap<String, MemberEndpoints> members = new TreeMap<>();
    existing
        .get(MEMBERS, new TreeMap<>())
        .forEach((name, member) ->
            members.put(name, new MemberEndpoints(member.need(POSTGRESQL), member.get(REST_API))));
    return new ExistingPlan(
        existing.get(CLUSTER),
        existing.get(IDENTIFIER),
        existing.need(WRITES),
        existing.get(READS),
        members,
        FAULTS.allowed(existing),
        existing.get(RESTORE).map(restore -> restore.need(RESTORED)));
  }

  static DrillCommands commands(Path file, Values existing) {
    Map<String, String> hosts = new TreeMap<>();
    existing
        .get(MEMBERS, new TreeMap<>())
        .forEach((name, member) ->
            hosts.put(
                name, member.get(HOST, HostAndPort.fromString(member.need(POSTGRESQL)).getHost())));
    return new DrillCommands(
        file.toAbsolutePath().normalize(),
        hosts,
        FAULTS.own(existing),
        existing.get(SSH, List.of("ssh")),
        existing.get(UNIT, "patroni"),
        existing.get(DEADLINE, DrillKeys.USUAL_DEADLINE),
        existing.get(LIMIT, DrillKeys.USUAL_LIMIT),
        existing.get(STORE_HEALTH),
        existing
            .get(RESTORE)
            .map(restore ->
                new DrillCommands.Restore(
                    file.toAbsolutePath().normalize(),
                    restore.need(RESTORE_RUN),
                    restore.get(RESTORE_LIMIT, Duration.ofHours(1)))));
  }

  @Override
  public boolean isCommand(List<String> keys) {
    return FAULTS.isCommand(keys)
        || keys.indexOf(SSH.name()) == 1
        || (keys.contains(RESTORE.name()) && keys.contains(RESTORE_RUN.name()));
  }

  @Override
  public void check(Values existing, Problems problems) {
    ExistingPlan plan = plan(existing);
    if (!plan.allowed().isEmpty() && (plan.cluster().isEmpty() || plan.members().isEmpty())) {
      problems.add(
          existing.keyOf(FAULTS.field),
          "faults need `cluster` and `members`",
          "add them, or use `ordeal observe`");
    }
  }
}
