package dev.ordeal.language;

import dev.ordeal.environment.fault.FaultType;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The faults of the steps before a given one that can be healed, with the targets of the latest
 * fault of each type. An invalid step counts by its verb; one with an unknown verb may have been
 * any fault.
 */
final class EarlierFaults {
  /** The targets of each fault; empty if they could not be read. */
  private final Map<FaultType, List<Target>> targets = new EnumMap<>(FaultType.class);

  private boolean unknown;

  /** Whether any of {@code faults} came earlier, or may have. */
  boolean mayHave(Collection<FaultType> faults) {
    return unknown || faults.stream().anyMatch(targets::containsKey);
  }

  /**
   * The targets of the latest fault of that type; references to earlier faults are replaced by
   * their targets.
   */
  List<Target> targetsOf(FaultType fault) {
    return targets.getOrDefault(fault, List.of());
  }

  void add(WrittenStep written, Optional<Step> read) {
    List<String> verbs = written.verbs();
    unknown |= verbs.isEmpty();
    Stream.of(FaultType.values())
        .filter(type -> !type.endsBy(FaultType.End.AGENTS) && verbs.contains(type.yamlName()))
        .forEach(type -> targets.put(type, affected(type, read)));
  }

  /** The target to which later steps may refer; for links, the first end. */
  private List<Target> affected(FaultType type, Optional<Step> read) {
    return read.map(Step::action)
        .filter(
            action -> action instanceof StepAction.Injection injection && injection.type() == type)
        .flatMap(action -> Targets.of(action).stream().findFirst())
        .map(this::plain)
        .orElse(List.of());
  }

  private List<Target> plain(Target target) {
    return Targets.flat(target).stream()
        .flatMap(each ->
            each instanceof Target.ByFault before
                ? targetsOf(before.type()).stream()
                : Stream.of(each))
        .toList();
  }
}
