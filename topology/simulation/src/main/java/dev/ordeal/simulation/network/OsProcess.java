package dev.ordeal.simulation.network;

import java.util.ArrayList;
import java.util.List;

/**
 * A process of a simulated machine. All its work passes {@link #handle}: a frozen process does it
 * when it is thawed, a dead one never.
 */
public final class OsProcess {
  private final Host host;
  private final String name;
  private final List<Connection> connections = new ArrayList<>();
  private final List<Runnable> deferred = new ArrayList<>();
  private boolean frozen;
  private boolean dead;

  public OsProcess(Host host, String name) {
    this.host = host;
    this.name = name;
  }

  public Host host() {
    return host;
  }

  public boolean isDead() {
    return dead;
  }

  public boolean isFrozen() {
    return frozen;
  }

  public boolean runs() {
    return !dead && !frozen;
  }

  /** Runs {@code work} now; where the process is frozen, at the thaw; where it is dead, never. */
  public void handle(Runnable work) {
    if (dead) {
      return;
    }
    if (frozen) {
      deferred.add(work);
    } else {
      work.run();
    }
  }

  public void freeze() {
    frozen = true;
  }

  /** Resumes the process, beginning with the deferred work. */
  public void thaw() {
    frozen = false;
    List<Runnable> missed = List.copyOf(deferred);
    deferred.clear();
    missed.forEach(this::handle);
  }

  /**
   * Ends the process while its machine runs on: the kernel closes its connections, or resets them
   * where received data is unread (RFC 2525, section 2.17).
   */
  public void die() {
    if (!dead) {
      dead = true;
      boolean unread = !deferred.isEmpty();
      deferred.clear();
      List.copyOf(connections)
          .forEach(connection -> {
            if (unread) {
              connection.resetBy(this);
            } else {
              connection.closeBy(this);
            }
          });
      connections.clear();
    }
  }

  /** Ends the process with its machine: its peers are not notified. */
  public void vanish() {
    dead = true;
    deferred.clear();
    List.copyOf(connections).forEach(connection -> connection.vanishAt(this));
    connections.clear();
  }

  void add(Connection connection) {
    connections.add(connection);
  }

  void remove(Connection connection) {
    // The latest connection is mostly the first to close.
    int at = connections.lastIndexOf(connection);
    if (at >= 0) {
      connections.remove(at);
    }
  }

  @Override
  public String toString() {
    return host + "/" + name;
  }
}
