package dev.ordeal.agent.postgres.creation;

import java.util.HashMap;
import java.util.Map;

/**
 * Tells a file that the archive refuses from one that has met an outage: it fails both before and
 * after the archive takes another one.
 */
final class Refusals {
  private enum Stage {
    FAILED,
    ANOTHER_TAKEN,
    REFUSED
  }

  private final Map<String, Stage> stages = new HashMap<>();

  synchronized void failed(String name) {
    stages.merge(name, Stage.FAILED, (stage, _) -> stage == Stage.FAILED ? stage : Stage.REFUSED);
  }

  synchronized void taken(String name) {
    forget(name);
    stages.replaceAll((_, stage) -> stage == Stage.FAILED ? Stage.ANOTHER_TAKEN : stage);
  }

  synchronized void forget(String name) {
    stages.remove(name);
  }

  synchronized boolean isRefused(String name) {
    return stages.get(name) == Stage.REFUSED;
  }
}
