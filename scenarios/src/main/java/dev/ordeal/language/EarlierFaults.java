package dev.ordeal.language;

import dev.ordeal.environment.fault.FaultType;
import dev.ordeal.promises.Capability;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Tracks the faults of earlier steps while a scenario is validated, so that a later step can heal
 * them or refer to their targets. An invalid step counts by its verb; one with an unknown verb may
 * have been any fault.
 */
final class EarlierFaults {
  /** The targets of each fault; empty if they could not be read. */
  private final Map<FaultType, List<Target>> targets = new EnumMap<>(FaultType.class);

  private final SortedMap<String, List<Target>> names = new TreeMap<>();

  private boolean hasUnknownNames;
  private boolean unknown;
  private boolean setsSynchronousMode;

  /** Whether an earlier step may have given the environment a capability that it lacked. */
  boolean mayHaveEnabled(Capability capability) {
    return setsSynchronousMode && capability == Capability.SYNCHRONOUS_MODE;
  }

  /** Whether any of {@code faults} came earlier, or may have. */
  boolean mayHave(Collection<FaultType> faults) {
    return unknown || faults.stream().anyMatch(targets::containsKey);
  }

  /**
   * The targets of the latest fault of that type; references to earlier faults are replaced by
   * their targets.
   */
  private List<Target> targetsOf(FaultType fault) {
    return targets.getOrDefault(fault, List.of());
  }

  /** Whether an earlier step remembers this name, or may. */
  boolean mayRemember(String name) {
    return unknown || hasUnknownNames || names.containsKey(name);
  }

  /** What a reference to a fault or a name stands for; any other target stands for itself. */
  List<Target> meantBy(Target target) {
    return Targets.flat(target).stream()
        .flatMap(each ->
            switch (each) {
              case Target.ByFault before -> targetsOf(before.type()).stream();
              case Target.Remembered before ->
                  names.getOrDefault(before.name(), List.of()).stream();
              default -> Stream.of(each);
            })
        .toList();
  }

  void add(WrittenStep written, Optional<Step> read) {
    List<String> verbs = written.verbs();
    unknown |= verbs.isEmpty();
    hasUnknownNames |= read.isEmpty() && verbs.contains("remember");
    switch (read.map(Step::action).orElse(new StepAction.Wait())) {
      case StepAction.Remember remember ->
          remember.names().forEach((name, target) -> names.put(name, meantBy(target)));
      case StepAction.Reconfigure(var keys) ->
          setsSynchronousMode |= keys.containsKey("synchronous_mode");
      case StepAction.RunCommand command when !command.isFault() -> {
        return;
      }
      default -> {}
    }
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
        .map(this::meantBy)
        .orElse(List.of());
  }
}
