package dev.ordeal.simulation.network;

import java.util.HashMap;
import java.util.Map;

/** A machine: it is on or off, and processes listen on its ports. */
public final class Host {
  private final String name;
  private final Map<Integer, Listener> listeners = new HashMap<>();
  private boolean on = true;

  /** Accepts connections on a port. */
  public interface Listener {
    /** The process that owns the port. */
    OsProcess process();

    /** Called when the process handles a new connection. */
    void accept(Connection connection);
  }

  public Host(String name) {
    this.name = name;
  }

  public String name() {
    return name;
  }

  public boolean isOn() {
    return on;
  }

  /** Powers the machine off. The caller must end the processes that ran on it. */
  public void switchOff() {
    on = false;
    listeners.clear();
  }

  public void switchOn() {
    on = true;
  }

  public void listen(int port, Listener listener) {
    listeners.put(port, listener);
  }

  /** Closes the port if {@code listener} owns it. */
  public void close(int port, Listener listener) {
    listeners.remove(port, listener);
  }

  @org.jspecify.annotations.Nullable
  Listener at(int port) {
    return listeners.get(port);
  }

  /** How {@code port} responds to connections, regardless of link faults. */
  public HostPresence presence(int port) {
    if (!on) {
      return HostPresence.SILENT;
    }
    Listener listener = listeners.get(port);
    if (listener == null || listener.process().isDead()) {
      return HostPresence.CLOSED;
    }
    return listener.process().isFrozen() ? HostPresence.SILENT : HostPresence.LISTENING;
  }

  @Override
  public String toString() {
    return name;
  }
}
