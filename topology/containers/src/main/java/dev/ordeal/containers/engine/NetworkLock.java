package dev.ordeal.containers.engine;

import com.github.dockerjava.api.exception.NotFoundException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * Lets one container at a time leave a network, while none joins. An engine before 28.1 serializes
 * joins but not leaves, and miscounts the network's endpoints when several containers leave at the
 * same moment (moby issue 42119).
 */
final class NetworkLock {
  private final ContainerEngine engine;
  private final ReadWriteLock lock = new ReentrantReadWriteLock();

  /** Containers that may have ended without having left the network yet. */
  private final Set<String> ending = ConcurrentHashMap.newKeySet();

  NetworkLock(ContainerEngine engine) {
    this.engine = engine;
  }

  /** Joins do not wait for each other. */
  void join(Runnable joining) {
    withLock(lock.readLock(), joining);
  }

  void leave(Runnable leaving) {
    withLock(lock.writeLock(), leaving);
  }

  /**
   * Makes the next join or leave wait until {@code container} has left: the engine reports its end
   * before it disconnects it.
   */
  void markEnding(String container) {
    ending.add(container);
  }

  private void withLock(Lock mode, Runnable work) {
    mode.lock();
    try {
      ending.forEach(this::awaitDisconnected);
      work.run();
    } finally {
      mode.unlock();
    }
  }

  /** The engine answers an inspect call only after it has finished the container's end. */
  private void awaitDisconnected(String container) {
    try {
      engine.client().inspectContainerCmd(container).exec();
    } catch (NotFoundException e) {
      // It has been removed.
    }
    ending.remove(container);
  }
}
