package dev.ordeal.live.discovery;

/**
 * The destination of a connection in a Compose project: a service and one of its TCP ports.
 *
 * @param port {@link #UNKNOWN} if a configuration names only the host
 */
record TargetPort(String service, int port) {
  static final int UNKNOWN = 0;
}
