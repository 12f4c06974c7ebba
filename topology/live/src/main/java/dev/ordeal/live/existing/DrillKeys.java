package dev.ordeal.live.existing;

import dev.ordeal.environment.plan.DatabaseUrl;
import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Shapes;
import dev.ordeal.yaml.Values;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** The keys that the sections of all running clusters have. */
public final class DrillKeys {
  private static final Shape<DatabaseUrl> URL = Shape.of(Scalars.TEXT::schema, DrillKeys::url);

  public static final Field<String> IDENTIFIER =
      Field.optional(
          "system-identifier",
          matching("\\d{1,20}", "7431582201937486921"),
          "That of pg_control_system().");
  public static final Field<DatabaseUrl> WRITES =
      Field.required("writes", URL, "The URL that clients use for writes.");
  public static final Field<DatabaseUrl> READS =
      Field.optional("reads", URL, "The URL that clients use for reads from replicas.");
  public static final Field<Duration> DEADLINE =
      Field.optional(
          "deadline",
          Scalars.milliseconds("a drill", Duration.ofSeconds(5), Duration.ofHours(1)),
          "When a timer undoes a fault.");
  public static final Field<Duration> LIMIT =
      Field.optional(
          "command-limit",
          Scalars.milliseconds("a drill", Duration.ofSeconds(1), Duration.ofSeconds(100)),
          "How long a command may take.");
  public static final Duration USUAL_DEADLINE = Duration.ofMinutes(5);
  public static final Duration USUAL_LIMIT = Duration.ofMinutes(1);

  private static final Field<String> RUN =
      Field.required("run", Scalars.TEXT, "The shell command that causes the fault.");
  private static final Field<String> UNDO =
      Field.required(
          "undo",
          Scalars.TEXT,
          "The one that ends it. It must be harmless if the fault is not in force.");

  /**
   * The value of a fault's key.
   *
   * @param own empty for the built-in method
   */
  public record Permission(boolean isGiven, Optional<LocalCommands.Scripts> own) {
    public static final Shape<Permission> SWITCH =
        Scalars.SWITCH.map(on -> new Permission(on, Optional.empty()));

    /** The user's commands, or a word. */
    public static Shape<Permission> commandsOr(DrillFault fault, Shape<Permission> word) {
      return Shapes.either(
          node -> node instanceof LocatedNode.Mapping,
          Form.of("`" + fault.word() + "`", RUN, UNDO)
              .map(own ->
                  new Permission(
                      true, Optional.of(new LocalCommands.Scripts(own.need(RUN), own.need(UNDO))))),
          word);
    }
  }

  /** The key {@code faults}, with one key for each fault. */
  public static final class Permissions {
    private final Map<DrillFault, Field<Permission>> keys = new LinkedHashMap<>();
    public final Field<Values> field;

    public Permissions(
        List<DrillFault> faults,
        Function<DrillFault, Shape<Permission>> shapes,
        Function<DrillFault, String> risks) {
      faults.forEach(fault ->
          keys.put(
              fault,
              Field.optional(
                  fault.word(), shapes.apply(fault), "Risk: " + risks.apply(fault) + ".")));
      field =
          Field.optional(
              "faults",
              new Form("`faults`", List.copyOf(keys.values())),
              "What drills may do. Default: nothing.");
    }

    public List<DrillFault> allowed(Values section) {
      return keys.keySet().stream().filter(fault -> given(section, fault).isPresent()).toList();
    }

    public Map<DrillFault, LocalCommands.Scripts> own(Values section) {
      Map<DrillFault, LocalCommands.Scripts> own = new EnumMap<>(DrillFault.class);
      for (DrillFault fault : keys.keySet()) {
        given(section, fault)
            .flatMap(Permission::own)
            .ifPresent(scripts -> own.put(fault, scripts));
      }
      return own;
    }

    /** Whether this path of keys leads to one of the user's commands. */
    public boolean isCommand(List<String> path) {
      return path.contains(field.name())
          && (path.contains(RUN.name()) || path.contains(UNDO.name()));
    }

    private Optional<Permission> given(Values section, DrillFault fault) {
      return section
          .get(field)
          .flatMap(faults -> faults.get(Objects.requireNonNull(keys.get(fault))))
          .filter(Permission::isGiven);
    }
  }

  private DrillKeys() {}

  public static Shape<String> matching(String pattern, String example) {
    return Scalars.TEXT.that(
        text -> text.matches(pattern), "invalid value", "write it like " + example);
  }

  private static Optional<DatabaseUrl> url(LocatedNode node, Problems problems) {
    return Scalars.TEXT
        .read(node, problems)
        .flatMap(text -> {
          try {
            return Optional.of(DatabaseUrl.parse(text))
                .filter(url -> url.passwords().isEmpty())
                .or(() ->
                    problems.none(
                        node.position(), "the URL has a password", "use PGPASSWORD or ~/.pgpass"));
          } catch (IllegalArgumentException e) {
            return problems.none(
                node.position(),
                String.valueOf(e.getMessage()),
                "write it as postgresql://user@host:5432/database");
          }
        });
  }
}
