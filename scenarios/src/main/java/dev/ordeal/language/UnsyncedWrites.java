package dev.ordeal.language;

import dev.ordeal.environment.fault.FaultType;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import java.util.ArrayList;
import java.util.List;

/** Finds the settings under which a real power loss would lose more than {@code power-off} does. */
public final class UnsyncedWrites {
  public static final List<String> PARAMETERS =
      List.of("fsync", "full_page_writes", "synchronous_commit");

  private UnsyncedWrites() {}

  /** Whether a node loses power. */
  public static boolean matter(Scenario scenario) {
    return powerLosses(scenario) > 0;
  }

  public static List<ModelGap> gaps(Scenario scenario, List<ConfiguredSetting> settings) {
    List<String> unsafe = new ArrayList<>();
    for (ConfiguredSetting setting : settings) {
      PARAMETERS.stream().filter(setting::turnsOff).forEach(name -> unsafe.add(name + "=off"));
    }
    // The primary has synced such a commit, so both of its copies have to fail.
    if (powerLosses(scenario) > 1
        && settings.contains(ConfiguredSetting.parameter("synchronous_commit", "remote_write"))) {
      unsafe.add("synchronous_commit=remote_write");
    }
    return unsafe.stream()
        .distinct()
        .reduce((one, other) -> one + " and " + other)
        .map(names ->
            scenario.plan().offers(Capability.BLOCK_STORAGE) ? worstCase(names) : gap(names))
        .stream()
        .toList();
  }

  public static ModelGap gap(String setting) {
    return new ModelGap(Capability.STORAGE, "the loss of unsynced writes with " + setting, 0);
  }

  /**
   * Block storage tears no page, and fails a moment after the links, in which a server may sync.
   */
  private static ModelGap worstCase(String setting) {
    return new ModelGap(Capability.STORAGE, "the worst power loss with " + setting, 0);
  }

  private static int powerLosses(Scenario scenario) {
    List<String> nodes = scenario.plan().nodes().stream().map(NodeName::value).toList();
    var possible = new PossibleMembers(scenario.plan(), new EarlierFaults());
    return scenario.steps().stream()
        .map(Step::action)
        .filter(action ->
            action instanceof StepAction.Injection fault
                && List.of(FaultType.POWER_OFF, FaultType.FAIL_DISK).contains(fault.type()))
        .flatMap(action -> Targets.flat(Targets.of(action).getFirst()).stream())
        .filter(target -> possible.of(target).stream().anyMatch(nodes::contains))
        .mapToInt(target ->
            target instanceof Target.Named || target instanceof Target.ByRole
                ? OperationRules.mostMembers(target, scenario.plan())
                : nodes.size())
        .sum();
  }
}
