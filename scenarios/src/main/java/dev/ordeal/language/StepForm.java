package dev.ordeal.language;

import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Quantity;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Values;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** Reads a step: its delay, action and duration. */
final class StepForm implements Shape<Step> {
  private static final String RANGE =
      "^" + Quantity.DURATION + "(\\.\\. ?" + Quantity.DURATION + ")?$";
  private static final Duration LONGEST_PAUSE = Duration.ofDays(365);

  private static final Field<Step.Pause> AFTER =
      Field.optional(
          "after",
          Scalars.scalar(
              "a duration",
              range(),
              "use a value such as 5s, or 5s..25s for a random duration",
              StepForm::pause),
          "The pause after the end of the previous step.");
  private static final Field<Duration> FOR =
      Field.optional("for", Scalars.DURATION, "The time after which the fault is healed.");
  static final Field<Boolean> BACKGROUND =
      Field.optional(
          "background",
          Scalars.SWITCH,
          "Whether the next step starts immediately; a refused operation then does not fail the"
              + " run.");
  private static final Field<Duration> WITHIN =
      Field.optional(
          "within",
          Scalars.DURATION,
          "The time limit of `expect` and `await`; how long a command is repeated.");
  private static final Field<StepAction.Expectation> EXPECT =
      Field.optional(
          "expect",
          ExpectationSyntax.EXPECTATION,
          "Waits for a condition; the run fails if the time limit is reached.");
  private static final Field<StepAction.Expectation> AWAIT =
      Field.optional(
          "await",
          ExpectationSyntax.EXPECTATION,
          "Waits for a condition; the run continues if the time limit is reached.");
  private static final Field<Duration> WAIT =
      Field.optional("wait", Scalars.DURATION, "Waits for this time.");
  private static final List<Field<?>> VERBS =
      Stream.<Field<?>>concat(ActionSyntax.VERBS.stream(), Stream.of(EXPECT, AWAIT, WAIT)).toList();
  private static final Form FORM =
      new Form(
          "a step",
          Stream.concat(Stream.of(AFTER, BACKGROUND, FOR, WITHIN), VERBS.stream()).toList());

  /** The verbs of steps. */
  static List<String> verbNames() {
    return VERBS.stream().map(Field::name).toList();
  }

  /** The step as far as it is valid; empty if its action is not. */
  @Override
  public Optional<Step> read(LocatedNode node, Problems problems) {
    int before = problems.size();
    Optional<Values> values = FORM.readPartly(node, problems);
    if (values.isEmpty()) {
      return Optional.empty();
    }
    List<? extends Field<?>> given = VERBS.stream().filter(values.get()::has).toList();
    if (given.size() > 1) {
      problems.add(
          values.get().keyOf(given.get(1)),
          "a step can have only one action, but this one has `"
              + given.get(0).name()
              + "` and `"
              + given.get(1).name()
              + "`",
          "write a separate step for each");
    } else if (given.isEmpty() && problems.size() == before) {
      problems.add(
          node.position(),
          "the step has no action",
          "add one of " + String.join(", ", verbNames()));
    }
    return given.size() == 1 && values.get().get(given.getFirst()).isPresent()
        ? Optional.of(step(values.get(), given.getFirst(), problems))
        : Optional.empty();
  }

  private static Step step(Values values, Field<?> verb, Problems problems) {
    boolean waits = verb == EXPECT || verb == AWAIT;
    boolean isCommand =
        values.get(verb).filter(StepAction.RunCommand.class::isInstance).isPresent();
    if (values.has(WITHIN) && !waits && !isCommand) {
      problems.add(
          values.keyOf(WITHIN),
          "`within` needs `expect`, `await`, `sql` or `exec`",
          "add one of them to this step, or remove `within`");
    } else if (waits && !values.has(WITHIN)) {
      problems.add(
          values.keyOf(verb),
          "`" + verb.name() + "` needs a time limit",
          "add `within: 30s` to this step");
    }
    LocatedNode.Entry entry = values.mapping().entry(verb.name()).orElseThrow();
    Step.Pause after = values.get(AFTER, Step.Pause.NONE);
    StepAction action;
    if (waits) {
      StepAction.Expectation wanted = values.need(verb == EXPECT ? EXPECT : AWAIT);
      action = new StepAction.Expect(wanted, values.get(WITHIN, Duration.ZERO), verb == EXPECT);
    } else if (verb == WAIT) {
      Duration wait = values.need(WAIT);
      after = new Step.Pause(after.atLeast().plus(wait), after.atMost().plus(wait));
      action = new StepAction.Wait();
    } else {
      action =
          ActionSyntax.VERBS.stream()
              .flatMap(each -> values.get(each).stream())
              .findFirst()
              .orElseThrow();
    }
    String text = (verb.name() + " " + SingleLineText.of(entry.value())).strip();
    if (action instanceof StepAction.RunCommand command) {
      action = command.repeatedFor(values.get(WITHIN, Duration.ZERO));
      text =
          "%s on %s: %s"
              .formatted(
                  verb.name(),
                  TargetSyntax.written(command.target()),
                  command
                      .command()
                      .text()
                      .strip()
                      .replaceAll("\\s+", " ")
                      .replaceFirst("(?<=^.{70}).{4,}", "..."));
    }
    return new Step(
        entry.value().position(),
        verb.name(),
        text,
        after,
        values.get(BACKGROUND, false),
        values.get(FOR),
        action);
  }

  @Override
  public SequencedMap<String, Object> schema() {
    return FORM.schema();
  }

  private static SequencedMap<String, Object> range() {
    SequencedMap<String, Object> schema = Shape.schema("pattern", RANGE);
    schema.put(
        "patternErrorMessage", "expected a duration, such as 5s, or 5s..25s for a random duration");
    return schema;
  }

  private static Optional<Step.Pause> pause(String text) {
    if (text.contains("...")) {
      return Optional.empty();
    }
    int dots = text.indexOf("..");
    Optional<Duration> least = Quantity.duration(dots < 0 ? text : text.substring(0, dots));
    Optional<Duration> most = dots < 0 ? least : Quantity.duration(text.substring(dots + 2));
    if (least.isEmpty() || most.isEmpty() || least.get().isNegative()) {
      return Optional.empty();
    }
    return least.get().compareTo(most.get()) > 0 || most.get().compareTo(LONGEST_PAUSE) > 0
        ? Optional.empty()
        : Optional.of(new Step.Pause(least.get(), most.get()));
  }
}
