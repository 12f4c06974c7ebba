package dev.ordeal.language;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.fault.FaultType;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Shapes;
import dev.ordeal.yaml.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * How steps name a part of a member: all of it, or its agent, guardian, server or one backend. Not
 * every verb applies to every part.
 */
final class PartSyntax {
  private static final Field<Target> MEMBER =
      Field.optional(
          "member", TargetSyntax.TARGET, "The whole member: a node, a store member or the proxy.");
  private static final Field<Target> AGENT =
      Field.optional("agent", TargetSyntax.TARGET, "The agent of that node.");
  private static final Field<Target> GUARDIAN =
      Field.optional(
          "guardian",
          TargetSyntax.TARGET,
          "The guardian of that node, which stops the server when the lease expires.");
  private static final Field<Target> SERVER =
      Field.optional("server", TargetSyntax.TARGET, "The PostgreSQL server of that node.");
  private static final Field<Target> POSTMASTER =
      Field.optional(
          "postmaster",
          TargetSyntax.TARGET,
          "The postmaster of that node alone: open sessions continue, new ones get no answer.");
  private static final Field<Target> REPLAY =
      Field.optional(
          "replay",
          TargetSyntax.TARGET,
          "The startup process of that standby: WAL is flushed but not replayed, and a promotion"
              + " hangs.");
  private static final Field<Target> CHECKPOINTER =
      Field.optional(
          "checkpointer",
          TargetSyntax.TARGET,
          "The checkpointer of that node: as in a slow checkpoint, it does not reload.");
  private static final Field<Target> POOLER =
      Field.optional("pooler", TargetSyntax.TARGET, "PgBouncer on that node.");
  private static final Field<Target> CONSUL_AGENT =
      Field.optional("consul-agent", TargetSyntax.TARGET, "Consul's client agent on that node.");
  private static final Field<Target> BACKEND_OF =
      Field.optional("backend-of", TargetSyntax.TARGET, "One client backend of that node.");

  static final List<Field<Target>> KILLABLE =
      List.of(MEMBER, AGENT, GUARDIAN, SERVER, BACKEND_OF, POOLER, CONSUL_AGENT);
  static final List<Field<Target>> PAUSABLE =
      List.of(
          MEMBER, AGENT, GUARDIAN, SERVER, POSTMASTER, REPLAY, CHECKPOINTER, POOLER, CONSUL_AGENT);
  static final List<Field<Target>> STOPPABLE = List.of(MEMBER, AGENT, SERVER, POOLER, CONSUL_AGENT);
  static final List<Field<Target>> RESTARTABLE = List.of(MEMBER, AGENT, POOLER, CONSUL_AGENT);
  private static final List<Field<Target>> ALL =
      List.of(
          MEMBER,
          AGENT,
          GUARDIAN,
          SERVER,
          POSTMASTER,
          REPLAY,
          CHECKPOINTER,
          BACKEND_OF,
          POOLER,
          CONSUL_AGENT);

  private PartSyntax() {}

  /** {@code kill: leader} or {@code kill: { guardian: leader }}. */
  static Shape<StepAction> parts(
      FaultType type, List<Field<Target>> parts, Function<Component, Fault> fault) {
    return Shapes.either(
        node -> node instanceof LocatedNode.Mapping,
        exactlyOnePart(type, parts).map(values -> on(type, values, fault)),
        TargetSyntax.TARGET.map(
            target -> new StepAction.OnComponents(type, StepAction.Part.WHOLE, target, fault)));
  }

  /** The fault on the part that {@code values} name. */
  static StepAction on(FaultType type, Values values, Function<Component, Fault> fault) {
    Field<Target> given = ALL.stream().filter(values::has).findFirst().orElseThrow();
    return new StepAction.OnComponents(type, part(given), values.need(given), fault);
  }

  /** {@code restart: { member: etcd1, down-for: 5s }}. */
  static Shape<Values> exactlyOnePart(
      FaultType type, List<Field<Target>> parts, Field<?>... further) {
    String what = "`" + type.yamlName() + "`";
    List<Field<?>> fields = new ArrayList<>(parts);
    fields.addAll(List.of(further));
    var form = new Form(what, fields).partly();
    return Shape.of(
        form::schema,
        (node, problems) -> {
          int before = problems.size();
          checkRefused(node, parts, problems);
          if (problems.size() > before) {
            return Optional.empty();
          }
          return form.read(node, problems)
              .filter(values -> {
                List<Field<Target>> given = parts.stream().filter(values::has).toList();
                if (given.size() != 1 && problems.size() == before) {
                  problems.add(
                      node.position(),
                      what + " needs exactly one target",
                      "use one of "
                          + parts.stream().map(Field::name).collect(Collectors.joining(", ")));
                }
                return given.size() == 1 && values.get(given.getFirst()).isPresent();
              });
        });
  }

  /** Explains why the verb does not apply to a part that other verbs accept. */
  private static void checkRefused(
      LocatedNode node, List<Field<Target>> accepted, Problems problems) {
    if (node instanceof LocatedNode.Mapping mapping) {
      for (LocatedNode.Entry entry : mapping.entries()) {
        ALL.stream()
            .filter(part -> !accepted.contains(part) && part.name().equals(entry.key().text()))
            .forEach(part -> refuse(part, entry.key().position(), problems));
      }
    }
  }

  private static void refuse(Field<Target> part, Position place, Problems problems) {
    if (part.equals(BACKEND_OF)) {
      problems.add(
          place, "a client backend can only be killed", "use `kill: { backend-of: leader }`");
    } else if (part.equals(POSTMASTER)) {
      problems.add(
          place,
          "the postmaster alone can only be paused",
          "use `server` for all PostgreSQL processes");
    } else if (part.equals(REPLAY)) {
      problems.add(place, "replay can only be paused", "use `pause: { replay: any-replica }`");
    } else if (part.equals(CHECKPOINTER)) {
      problems.add(
          place, "the checkpointer can only be paused", "use `pause: { checkpointer: leader }`");
    } else if (part.equals(GUARDIAN)) {
      problems.add(
          place, "a guardian can only be killed or paused", "use `kill: { guardian: leader }`");
    } else {
      problems.add(
          place,
          "`restart` cannot target a server: its agent decides when it starts",
          "use `restart-server: leader`");
    }
  }

  private static StepAction.Part part(Field<Target> key) {
    return switch (key.name()) {
      case "member" -> StepAction.Part.WHOLE;
      case "backend-of" -> StepAction.Part.BACKEND;
      default -> StepAction.Part.valueOf(key.name().toUpperCase(Locale.ROOT).replace('-', '_'));
    };
  }
}
