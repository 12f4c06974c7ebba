package dev.ordeal.simulation.network;

/** How a port, or a whole host, responds to a connection attempt. */
public enum HostPresence {
  LISTENING,
  /** No response: powered off, or not scheduled. */
  SILENT,
  /** The connection is refused or reset: the process is gone, its host is not. */
  CLOSED
}
