package dev.ordeal.workload;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Hands each due operation to an idle client of its pool. Without an idle client the operation
 * waits for a while; then it is recorded as not sent. Used by one task.
 */
final class OperationStream implements OpenLoop.Receiver {

  private final ClientPool pool;
  private final OperationLog log;
  private final String path;
  private final Source source;
  private final long endOfStartUpNs;
  private final long waitLimitNs;
  private final Deque<DueOperation> waiting = new ArrayDeque<>();

  /** Creates the operation that is due. */
  interface Source {
    DueOperation due(long dueNs);
  }

  /**
   * @param startUp for how long from now no operation is given up
   */
  OperationStream(
      ClientPool pool,
      OperationLog log,
      String path,
      Source source,
      Duration startUp,
      Duration waitLimit) {
    this.waitLimitNs = waitLimit.toNanos();
    this.endOfStartUpNs = log.nowNs() + startUp.toNanos();
    this.pool = pool;
    this.log = log;
    this.path = path;
    this.source = source;
  }

  @Override
  public void due(long dueNs) {
    waiting.add(source.due(dueNs));
    dispatch();
    if (log.nowNs() >= endOfStartUpNs) {
      giveUpOverdue();
    }
  }

  @Override
  public boolean end() {
    dispatch();
    giveUpOverdue();
    return waiting.isEmpty();
  }

  private void giveUpOverdue() {
    while (!waiting.isEmpty() && log.nowNs() - waiting.getFirst().dueNs() > waitLimitNs) {
      notSent(waiting.removeFirst());
    }
  }

  private void dispatch() {
    while (!waiting.isEmpty()) {
      Optional<Client> client = pool.take();
      if (client.isEmpty()) {
        return;
      }
      client.get().give(waiting.removeFirst());
    }
  }

  private void notSent(DueOperation work) {
    log.notSent(work.dueNs(), path, work.unsent());
  }
}
