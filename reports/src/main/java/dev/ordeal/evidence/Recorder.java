package dev.ordeal.evidence;

/**
 * Adds events to the evidence of a run. Safe for concurrent tasks; events of one task keep their
 * order.
 */
public interface Recorder {
  void record(Event event);

  /** Nanoseconds since the start of the run, for {@link Event#atNs}. */
  long nowNs();
}
