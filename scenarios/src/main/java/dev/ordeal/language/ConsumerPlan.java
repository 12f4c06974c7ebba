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
 * @param createsFailoverSlot whether it creates the slot at the start, as a subscription does
 */
public record ConsumerPlan(String slot, Duration interval, boolean createsFailoverSlot) {
  private static final Field<Boolean> FAILOVER =
      Field.optional(
          "failover",
          Scalars.SWITCH,
          "Whether the consumer creates the slot, as a failover slot of PostgreSQL 17.");
  private static final Field<String> SLOT =
      Field.required(
          "slot", Scalars.TEXT, "A logical slot with the plugin pgoutput or test_decoding.");
  private static final Field<Duration> INTERVAL =
      Field.optional("interval", Scalars.DURATION, "The time between two reads.");

  static final Shape<ConsumerPlan> SHAPE =
      Form.of("`consumer`", SLOT, INTERVAL, FAILOVER)
          .map(values ->
              new ConsumerPlan(
                  values.need(SLOT),
                  values.get(INTERVAL, Duration.ofSeconds(1)),
                  values.get(FAILOVER, false)));
}
