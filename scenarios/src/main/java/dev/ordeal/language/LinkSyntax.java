package dev.ordeal.language;

import dev.ordeal.environment.fault.FaultType;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Shapes;
import dev.ordeal.yaml.Values;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/** How steps name links: both ways between two ends, or one way from one end to the other. */
final class LinkSyntax {
  private static final Field<Target> BETWEEN =
      Field.optional("between", TargetSyntax.TARGET, "One end; with `and`.");
  private static final Field<Target> AND =
      Field.optional("and", TargetSyntax.TARGET, "The other end; with `between`.");
  private static final Field<Target> FROM =
      Field.optional("from", TargetSyntax.TARGET, "The source of a single direction; with `to`.");
  private static final Field<Target> TO =
      Field.optional(
          "to", TargetSyntax.TARGET, "The destination of a single direction; with `from`.");
  private static final Field<List<StepAction.Service>> SERVICES =
      Field.optional(
          "services",
          Shapes.oneOrMore("services", Scalars.oneOf("a service", StepAction.Service.class)),
          "The services whose links are affected (default: all services).");

  /** Accepts all values. */
  static final Rule ANY = (_, _) -> {};

  /** Reports values that do not go together. */
  interface Rule {
    void check(Values values, Problems problems);
  }

  private LinkSyntax() {}

  /** A mapping that names links, with {@code further} keys, for a fault on them. */
  static Shape<Values> form(FaultType type, Rule rule, Field<?>... further) {
    String what = "`" + type.yamlName() + "`";
    List<Field<?>> fields = new ArrayList<>(List.of(BETWEEN, AND, FROM, TO, SERVICES));
    fields.addAll(List.of(further));
    var form = new Form(what, fields).partly();
    return Shape.of(
        form::schema,
        (node, problems) -> {
          Optional<Values> read =
              form.read(node, problems).filter(values -> hasEnds(what, values, problems));
          read.ifPresent(values -> rule.check(values, problems));
          return read;
        });
  }

  private static boolean hasEnds(String what, Values values, Problems problems) {
    boolean both = values.has(BETWEEN) && values.has(AND);
    boolean oneWay = values.has(FROM) && values.has(TO);
    boolean mixed =
        (values.has(BETWEEN) || values.has(AND)) && (values.has(FROM) || values.has(TO));
    if (mixed || both == oneWay) {
      problems.add(
          values.position(),
          what + " needs two ends",
          "use `between` and `and`, or `from` and `to` for one direction");
      return false;
    }
    return values.get(oneWay ? FROM : BETWEEN).isPresent()
        && values.get(oneWay ? TO : AND).isPresent();
  }

  static StepAction.Links links(Values values) {
    boolean oneWay = values.has(FROM);
    return new StepAction.Links(
        values.need(oneWay ? FROM : BETWEEN),
        values.need(oneWay ? TO : AND),
        oneWay,
        new LinkedHashSet<>(values.get(SERVICES, List.of())));
  }
}
