package dev.ordeal.language;

import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Shapes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** Reads a list of steps, in which each {@code repeat} stands for its steps that many times. */
final class StepList implements Shape<List<Step>> {
  private static final int MOST_STEPS = 10_000;

  private static final Field<Integer> REPEAT =
      Field.required("repeat", Scalars.count(1, 1000), "How often `steps` are run.");
  private static final Field<LocatedNode> STEPS =
      Field.required(
          "steps",
          Shapes.listOf(
                  "steps",
                  Shape.<LocatedNode>of(
                      () -> Shape.schema("$ref", "#/properties/steps/items"),
                      (node, _) -> Optional.of(node)))
              .located()
              .map(list -> new LocatedNode.Sequence(list.position(), list.value())),
          "The steps to repeat.");
  private static final Form GROUP = Form.of("a repetition", REPEAT, STEPS);
  private static final Shape<Step> STEP = new StepForm();

  @Override
  public Optional<List<Step>> read(LocatedNode node, Problems problems) {
    LocatedNode flat = node;
    if (node instanceof LocatedNode.Sequence list && !list.items().isEmpty()) {
      List<LocatedNode> steps = unrolled(list, problems);
      if (steps.isEmpty()) {
        return Optional.empty();
      }
      flat = new LocatedNode.Sequence(list.position(), steps);
    }
    return Shapes.partlyListOf("steps", STEP).read(flat, problems);
  }

  /** The steps in the order of the run, without the repetitions that have a problem. */
  static List<LocatedNode> unrolled(LocatedNode.Sequence list, Problems problems) {
    List<LocatedNode> all = new ArrayList<>();
    for (LocatedNode item : list.items()) {
      if (item.at(REPEAT.name()).isEmpty() && item.at(STEPS.name()).isEmpty()) {
        all.add(item);
        continue;
      }
      GROUP
          .read(item, problems)
          .ifPresent(group -> {
            List<LocatedNode> once = unrolled((LocatedNode.Sequence) group.need(STEPS), problems);
            if (all.size() + once.size() * group.need(REPEAT) > MOST_STEPS) {
              problems.add(
                  group.positionOf(REPEAT),
                  "this makes more than " + MOST_STEPS + " steps",
                  "repeat less often, or use `ordeal soak`");
            } else {
              Collections.nCopies(group.need(REPEAT), once).forEach(all::addAll);
            }
          });
    }
    return all;
  }

  @Override
  public SequencedMap<String, Object> schema() {
    SequencedMap<String, Object> schema = Shapes.partlyListOf("steps", STEP).schema();
    schema.put("items", Shape.schema("anyOf", List.of(STEP.schema(), GROUP.schema())));
    return schema;
  }
}
