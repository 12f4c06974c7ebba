package dev.ordeal.explore;

import java.util.List;
import java.util.SequencedMap;

/** A kind of random schedule: its steps, and how its promises differ from the usual ones. */
interface ScheduleKind {
  List<DraftStep> steps(RandomSteps randomSteps);

  /** Additional promises, as under {@code promises} in a scenario file; none by default. */
  default SequencedMap<String, Object> promises(List<DraftStep> steps) {
    return RandomSteps.group();
  }

  /** Additional clients, as under {@code workload} in a scenario file; none by default. */
  default SequencedMap<String, Object> workload() {
    return RandomSteps.group();
  }

  /** The usual promises that no agent could keep under this schedule. */
  default List<String> excludedPromises(List<DraftStep> steps) {
    return List.of();
  }

  /**
   * The environment of its schedules since version 2 of the generator.
   *
   * @param varied {@code base} with random changes
   */
  default DraftEnvironment environment(DraftEnvironment base, DraftEnvironment varied) {
    return varied;
  }
}
