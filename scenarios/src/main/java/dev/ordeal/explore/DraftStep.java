package dev.ordeal.explore;

import dev.ordeal.yaml.Quantity;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * One step of a generated scenario.
 *
 * @param after the time between the step before and this one
 * @param verb the action, as in a scenario file
 * @param meaning the value of the action: a string, list or map
 * @param lasts the time until it is healed, or the timeout of a wait; empty if nothing is to be
 *     healed, or the end of the schedule heals it
 * @param background whether later steps do not wait for this operation, and its refusal is
 *     tolerated
 * @param essential whether shrinking must keep it: it ends a state from which no agent recovers, or
 *     names targets
 */
record DraftStep(
    Duration after,
    String verb,
    Object meaning,
    Optional<Duration> lasts,
    boolean background,
    boolean essential) {
  /** Operations that always run in the background of later steps. */
  private static final Set<String> OPERATIONS =
      Set.of("switchover", "restart-server", "reinitialize");

  static final String AWAIT = "await";

  static final String DISTURB_CALLS = "disturb-calls";

  DraftStep(Duration after, String verb, Object meaning, Optional<Duration> lasts) {
    this(after, verb, meaning, lasts, OPERATIONS.contains(verb), false);
  }

  DraftStep inBackground() {
    return new DraftStep(after, verb, meaning, lasts, true, essential);
  }

  DraftStep asEssential() {
    return new DraftStep(after, verb, meaning, lasts, background, true);
  }

  /** A step that needs no healing. */
  static DraftStep once(Duration after, String verb, Object meaning) {
    return new DraftStep(after, verb, meaning, Optional.empty());
  }

  /** Whether an agent may be unable to stop its server in time. */
  boolean hindersAgent() {
    return targetsPart("agent") || verb.equals(DISTURB_CALLS);
  }

  static DraftStep waiting(long seconds) {
    return new DraftStep(Duration.ZERO, "wait", seconds + "s", Optional.empty());
  }

  /** Waits for a change of leader, at most for {@code within}. */
  static DraftStep anotherLeader(Duration within) {
    return new DraftStep(
        Duration.ZERO, AWAIT, RandomSteps.group("leader", "another-node"), Optional.of(within));
  }

  /** Whether the target is this part of a node, such as {@code agent} or {@code guardian}. */
  boolean targetsPart(String part) {
    return meaning instanceof Map<?, ?> group && group.containsKey(part);
  }

  SequencedMap<String, Object> asMapping() {
    SequencedMap<String, Object> step = new LinkedHashMap<>();
    if (!after.isZero()) {
      step.put("after", Quantity.text(after));
    }
    step.put(verb, meaning);
    if (background) {
      step.put("background", true);
    }
    String key = verb.equals(AWAIT) ? "within" : "for";
    lasts.ifPresent(time -> step.put(key, Quantity.text(time)));
    return step;
  }

  DraftStep after(Duration other) {
    return new DraftStep(other, verb, meaning, lasts, background, essential);
  }

  DraftStep lasting(Duration other) {
    return new DraftStep(after, verb, meaning, Optional.of(other), background, essential);
  }

  /** Only the end of the schedule heals it. */
  DraftStep untilTheEnd() {
    return new DraftStep(after, verb, meaning, Optional.empty(), background, essential);
  }
}
