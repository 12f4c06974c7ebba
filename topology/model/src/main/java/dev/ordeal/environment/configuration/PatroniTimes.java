package dev.ordeal.environment.configuration;

/** Patroni's {@code ttl}, {@code loop_wait} and {@code retry_timeout}, in seconds. */
public record PatroniTimes(long ttl, long loopWait, long retryTimeout) {
  /** Patroni's defaults. */
  public static final PatroniTimes USUAL = new PatroniTimes(30, 10, 10);

  private static final long LEAST_TTL = 20;
  private static final long LEAST_LOOP_WAIT = 1;
  private static final long LEAST_RETRY_TIMEOUT = 3;

  /**
   * The times that Patroni uses for configured ones. It raises each to its minimum, then lowers
   * {@code loop_wait} and if necessary {@code retry_timeout} until {@code loop_wait + 2 *
   * retry_timeout <= ttl}.
   */
  public static PatroniTimes adjusted(long ttl, long loopWait, long retryTimeout) {
    long lease = Math.max(ttl, LEAST_TTL);
    long retry = Math.max(retryTimeout, LEAST_RETRY_TIMEOUT);
    if (LEAST_LOOP_WAIT + 2 * retry > lease) {
      return new PatroniTimes(lease, LEAST_LOOP_WAIT, (lease - LEAST_LOOP_WAIT) / 2);
    }
    return new PatroniTimes(lease, Math.clamp(loopWait, LEAST_LOOP_WAIT, lease - 2 * retry), retry);
  }
}
