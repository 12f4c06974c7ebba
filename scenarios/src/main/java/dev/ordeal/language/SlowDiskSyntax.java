package dev.ordeal.language;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.fault.FaultType;
import dev.ordeal.environment.fault.SlowDisk;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Values;
import java.time.Duration;
import java.util.Optional;

/**
 * The syntax of the step {@code slow-disk: { node: leader, fsync: 20ms }}, which takes {@code
 * member} for one of the store too.
 */
final class SlowDiskSyntax {
  private static final Field<Target> NODE =
      Field.optional("node", TargetSyntax.TARGET, "The affected node.");
  private static final Field<Target> MEMBER =
      Field.optional("member", TargetSyntax.TARGET, "The affected node or store member.");
  private static final Field<Duration> FSYNC =
      Field.required(
          "fsync",
          Scalars.milliseconds("a slow disk", Duration.ofMillis(1), Duration.ofMinutes(10)),
          "The added time of every fsync.");
  private static final Form FORM = Form.of("`slow-disk`", NODE, MEMBER, FSYNC);
  private static final Shape<Values> VALUES = FORM.partly();

  static final Shape<StepAction> SHAPE =
      Shape.of(
          FORM::schema,
          (node, problems) ->
              VALUES.read(node, problems).flatMap(values -> action(values, problems)));

  private SlowDiskSyntax() {}

  private static Optional<StepAction> action(Values values, Problems problems) {
    if (values.has(NODE) == values.has(MEMBER)) {
      return problems.none(
          values.position(),
          "`slow-disk` needs exactly one target",
          "use either `node` or `member`");
    }
    Duration fsync = values.need(FSYNC);
    return values.has(NODE)
        ? values
            .get(NODE)
            .map(target ->
                new StepAction.OnNodes(
                    FaultType.SLOW_DISK,
                    target,
                    each -> new SlowDisk(new Component.Node(each), fsync)))
        : values
            .get(MEMBER)
            .map(target ->
                new StepAction.OnComponents(
                    FaultType.SLOW_DISK,
                    StepAction.Part.WHOLE,
                    target,
                    each -> new SlowDisk(each, fsync)));
  }
}
