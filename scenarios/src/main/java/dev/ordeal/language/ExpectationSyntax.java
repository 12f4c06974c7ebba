package dev.ordeal.language;

import dev.ordeal.language.StepAction.Expectation.Holder;
import dev.ordeal.language.StepAction.Expectation.LeaderIs;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Shapes;
import dev.ordeal.yaml.Values;
import java.util.List;
import java.util.Optional;

/** The conditions that a step can wait for. */
final class ExpectationSyntax {
  private enum WriteState {
    FLOWING,
    STOPPED
  }

  private static final Shape<Holder> HOLDER =
      Scalars.oneOf(
          "a holder of the leader key",
          List.of(Holder.ANOTHER_NODE, Holder.THE_SAME_NODE, Holder.NOBODY));

  private static final Field<StepAction.Expectation> LEADER =
      Field.optional(
          "leader",
          Shapes.either(
              node -> HOLDER.read(node, new Problems()).isPresent(),
              HOLDER.map(holder -> new LeaderIs(holder, Optional.empty())),
              TargetSyntax.TARGET.map(target -> new LeaderIs(Holder.TARGET, Optional.of(target)))),
          "The holder of the leader key: another-node (not the leader that a fault or an operation"
              + " last affected), the-same-node (the leader when the latest one began), nobody, or"
              + " a target.");
  private static final Field<StepAction.Expectation> WRITES_ARE =
      Field.optional(
          "writes",
          Scalars.oneOf("a state of writes", WriteState.class)
              .map(state -> new StepAction.Expectation.Writes(state == WriteState.FLOWING)),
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
}
