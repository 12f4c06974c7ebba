package dev.ordeal.language;

import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import java.time.Duration;

/**
 * The settings of the workload's consumer of a logical replication slot.
 *
 * @param interval between two reads
 */
public record ConsumerPlan(String slot, Duration interval) {
  private static final Field<String> SLOT =
      Field.required("slot", Scalars.TEXT, "A logical slot with the plugin test_decoding.");
  private static final Field<Duration> INTERVAL =
      Field.optional("interval", Scalars.DURATION, "The time between two reads.");

  static final Shape<ConsumerPlan> SHAPE =
      Form.of("`consumer`", SLOT, INTERVAL)
          .map(values ->
              new ConsumerPlan(values.need(SLOT), values.get(INTERVAL, Duration.ofSeconds(1))));
}
