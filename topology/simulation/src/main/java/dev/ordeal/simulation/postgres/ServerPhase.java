package dev.ordeal.simulation.postgres;

/** The phase of a running server. */
enum ServerPhase {
  STARTING,
  PRIMARY,
  REPLICA,
  STOPPING;

  /** Whether the server accepts connections: not while it starts or stops. */
  boolean acceptsConnections() {
    return this == PRIMARY || this == REPLICA;
  }
}
