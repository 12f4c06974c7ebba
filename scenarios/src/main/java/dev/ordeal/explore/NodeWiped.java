package dev.ordeal.explore;

import static dev.ordeal.explore.RandomSteps.group;

import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * A kind of random schedule in which one node loses its data and returns empty, perhaps before its
 * lease has expired. Nothing else fails: two faults may destroy every copy of a write.
 */
final class NodeWiped implements ScheduleKind {
  @Override
  public List<DraftStep> steps(RandomSteps randomSteps) {
    return List.of(
        new DraftStep(
            randomSteps.after(), "wipe", randomSteps.node(), Optional.of(randomSteps.duration())),
        randomSteps.finalWait());
  }

  @Override
  public SequencedMap<String, Object> promises(List<DraftStep> steps) {
    return group("leader-changes", group("at-most", 1));
  }

  @Override
  public DraftEnvironment environment(DraftEnvironment base, DraftEnvironment varied) {
    return base;
  }
}
