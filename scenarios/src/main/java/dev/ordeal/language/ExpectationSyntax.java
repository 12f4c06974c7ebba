package dev.ordeal.language;

import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Shapes;
import dev.ordeal.yaml.Values;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** The conditions that a step can wait for. */
final class ExpectationSyntax {
  private static final SequencedMap<String, StepAction.Expectation> HOLDERS = new LinkedHashMap<>();
  private static final SequencedMap<String, StepAction.Expectation> WRITES = new LinkedHashMap<>();

  static {
    HOLDERS.put("another-node", leader(StepAction.Expectation.Holder.ANOTHER_NODE));
    HOLDERS.put("the-same-node", leader(StepAction.Expectation.Holder.THE_SAME_NODE));
    HOLDERS.put("nobody", leader(StepAction.Expectation.Holder.NOBODY));
    WRITES.put("flowing", new StepAction.Expectation.Writes(true));
    WRITES.put("stopped", new StepAction.Expectation.Writes(false));
  }

  private static final Field<StepAction.Expectation> LEADER =
      Field.optional(
          "leader",
          Shapes.either(
              node ->
                  node instanceof LocatedNode.Scalar scalar && HOLDERS.containsKey(scalar.text()),
              Scalars.oneOf("a holder of the leader key", HOLDERS),
              TargetSyntax.TARGET.map(target ->
                  new StepAction.Expectation.LeaderIs(
                      StepAction.Expectation.Holder.TARGET, Optional.of(target)))),
          "The holder of the leader key: another-node (not the leader that a fault or an operation"
              + " last affected), the-same-node (the leader when the latest one began), nobody, or"
              + " a target.");
  private static final Field<StepAction.Expectation> WRITES_ARE =
      Field.optional(
          "writes",
          Scalars.oneOf("a state of writes", WRITES),
          "Whether writes through the primary port are acknowledged.");
  private static final Field<StepAction.Expectation> STREAMING =
      Field.optional(
          "streaming",
          Scalars.count(0, 98).map(StepAction.Expectation.Streaming::new),
          "How many replicas stream from the leader.");
  private static final List<Field<StepAction.Expectation>> ALL =
      List.of(LEADER, WRITES_ARE, STREAMING);
  private static final Form FORM = new Form("`expect`", List.copyOf(ALL));

  static final Shape<StepAction.Expectation> EXPECTATION =
      Shape.of(
          FORM::schema,
          (node, problems) -> FORM.read(node, problems).flatMap(values -> only(values, problems)));

  private ExpectationSyntax() {}

  private static Optional<StepAction.Expectation> only(Values values, Problems problems) {
    List<StepAction.Expectation> found =
        ALL.stream().flatMap(field -> values.get(field).stream()).toList();
    if (found.size() != 1) {
      return problems.none(
          values.position(),
          "a step must have exactly one condition",
          "use one of leader, writes, streaming");
    }
    return Optional.of(found.getFirst());
  }

  private static StepAction.Expectation leader(StepAction.Expectation.Holder holder) {
    return new StepAction.Expectation.LeaderIs(holder, Optional.empty());
  }
}
