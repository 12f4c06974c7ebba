package dev.ordeal.agent.etcd;

import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import io.etcd.jetcd.Client;
import java.time.Duration;

/**
 * An etcd client shared by several calls. Closing it would fail all of them, so a retired client is
 * closed by the last call that gives it back.
 */
final class SharedClient {
  private static final Duration SILENCE = Duration.ofSeconds(1);

  private final Client client;
  private final World world;
  private Moment lastAnswer;
  private int users;
  private boolean retired;
  private boolean closed;

  SharedClient(Client client, World world) {
    this.client = client;
    this.world = world;
    this.lastAnswer = world.monotonic();
  }

  Client client() {
    return client;
  }

  synchronized void borrow() {
    users++;
  }

  void giveBack() {
    synchronized (this) {
      users--;
    }
    closeIfUnused();
  }

  synchronized void answered() {
    lastAnswer = world.monotonic();
  }

  /** Whether the client was created or last got an answer at least a second ago. */
  synchronized boolean isSilent() {
    return world.monotonic().since(lastAnswer).compareTo(SILENCE) >= 0;
  }

  /** Closes the client as soon as no call uses it. */
  void retire() {
    synchronized (this) {
      retired = true;
    }
    closeIfUnused();
  }

  synchronized boolean isRetired() {
    return retired;
  }

  private void closeIfUnused() {
    synchronized (this) {
      if (!retired || users > 0 || closed) {
        return;
      }
      closed = true;
    }
    client.close();
  }
}
