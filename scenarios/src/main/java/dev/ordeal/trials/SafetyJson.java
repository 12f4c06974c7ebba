package dev.ordeal.trials;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.ordeal.checks.Outcome;
import dev.ordeal.safety.RunSafety;
import dev.ordeal.safety.SafetyFinding;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * A safety fact in the JSON results.
 *
 * @param value absent if it was not observed
 * @param atLeast present if the value is only a lower bound
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record SafetyJson(
    String name,
    Outcome outcome,
    String words,
    OptionalDouble value,
    @JsonProperty("at_least") Optional<Boolean> atLeast) {

  /** The positions of the first two are released. */
  public static List<SafetyJson> of(RunSafety run) {
    return Stream.of(
            Map.entry(SafetyFinding.LOST_WRITES, run.lostWrites()),
            Map.entry(SafetyFinding.SPLIT_BRAIN, run.primaries()),
            Map.entry(SafetyFinding.OUTAGE, run.outage()))
        .flatMap(fact ->
            run.findings().stream()
                .filter(each -> each.name().equals(fact.getKey()))
                .map(each ->
                    new SafetyJson(
                        each.name(),
                        each.outcome(),
                        each.text(),
                        fact.getValue().value(),
                        Optional.of(true).filter(_ -> fact.getValue().isLowerBound()))))
        .toList();
  }
}
