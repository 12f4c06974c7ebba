package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.ClusterSettings;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.yaml.Quantity;
import java.time.Duration;
import java.util.Optional;

/**
 * A permanent slot whose consumer is gone keeps WAL for ever, and that of a dead member for {@code
 * member_slots_ttl}.
 */
final class UnboundedSlots implements AdviceRule {
  private static final Duration LONG = Duration.ofDays(1);

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    ClusterSettings settings = situation.settings();
    boolean hasSlots = !settings.slots().isEmpty();
    boolean keepsMembers =
        settings
            .dynamic("member_slots_ttl")
            .flatMap(text -> Quantity.duration(text.matches("\\d+") ? text + "s" : text))
            .filter(time -> time.compareTo(LONG) >= 0)
            .isPresent();
    return RuleResult.of(
            new Advice(
                "no `max_slot_wal_keep_size` limits the WAL that it keeps",
                "Set `max_slot_wal_keep_size` to what the disk can spare.",
                "A consumer that falls further behind loses its slot."))
        .warning(
            (hasSlots
                    ? "When the consumer of a permanent slot stops"
                    : "While `member_slots_ttl` keeps the slot of a dead member")
                + ", the disks of the other nodes fill up",
            "the clients of a copy do not write that much")
        .when(
            (hasSlots || keepsMembers)
                && settings.megabytes("max_slot_wal_keep_size").filter(mb -> mb >= 0).isEmpty()
                && situation.facts().postgresqlVersion().filter(major -> major < 13).isEmpty());
  }

  @Override
  public String source() {
    return Sources.REPLICATION;
  }
}
