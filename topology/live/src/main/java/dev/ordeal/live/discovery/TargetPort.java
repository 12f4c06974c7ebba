package dev.ordeal.live.discovery;

/**
 * A TCP port of a service.
 *
 * @param port {@link #UNKNOWN} if a configuration names only the host
 */
record TargetPort(String service, int port) {
  static final int UNKNOWN = 0;
}
