package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.ClusterRecord;
import dev.ordeal.agent.policy.model.NameHolder;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.replication.SlotRetention;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Connects other tasks to the cycle: they read what it has published, and send it reports. */
final class CycleChannel {
  private final Queue<Report> reports = new ConcurrentLinkedQueue<>();
  private final PublishedRole role = new PublishedRole();

  private volatile Published published =
      new Published(
          StoreView.EMPTY, false, NameHolder.THIS_NODE, SlotRetention.UNKNOWN, ClusterRecord.NONE);

  /**
   * The part of {@link AgentState} that other tasks need.
   *
   * @param store as last read
   */
  record Published(
      StoreView store,
      boolean storeReachable,
      NameHolder nameHolder,
      SlotRetention retention,
      ClusterRecord record) {}

  Published published() {
    return published;
  }

  /** The store as last read. */
  StoreView store() {
    return published.store();
  }

  void publish(Published fresh) {
    published = fresh;
  }

  /** The cycle sees the report in its next observation, without being woken by it. */
  void report(Report report) {
    reports.add(report);
  }

  /** Removes the oldest report. */
  Optional<Report> nextReport() {
    return Optional.ofNullable(reports.poll());
  }

  PublishedRole role() {
    return role;
  }
}
