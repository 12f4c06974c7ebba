package dev.ordeal.simulation.network;

import dev.ordeal.environment.Link;

/** The faults in force on one link. */
public final class LinkState {
  final Link link;
  final Host destination;
  private final boolean local;
  private int droppedRequests;
  private int droppedAnswers;
  private int refusals;
  private int stalledRequests;
  private int stalledAnswers;
  private long latencyNanos;
  private long jitterNanos;
  private long bytesPerSecond;
  private long sliceBytes;
  private long slicePauseNanos;

  /**
   * @param local between processes of one machine, which link faults do not affect
   */
  LinkState(Link link, Host destination, boolean local) {
    this.link = link;
    this.destination = destination;
    this.local = local;
  }

  boolean isLocal() {
    return local;
  }

  /** Whether no request over it gets an answer. */
  public boolean isCut() {
    return refuses() || holds(true) || holds(false);
  }

  public boolean hasFault() {
    return isCut() || latencyNanos > 0 || jitterNanos > 0 || bytesPerSecond > 0 || sliceBytes > 0;
  }

  boolean refuses() {
    return refusals > 0;
  }

  /** Whether packets of one direction are dropped. */
  boolean drops(boolean request) {
    return (request ? droppedRequests : droppedAnswers) > 0;
  }

  /** Whether data of one direction is held back on a connection that exists. */
  boolean holds(boolean request) {
    return drops(request) || (request ? stalledRequests : stalledAnswers) > 0;
  }

  void drop(boolean requests, boolean answers, int change) {
    droppedRequests += requests ? change : 0;
    droppedAnswers += answers ? change : 0;
  }

  void stall(boolean requests, boolean answers, int change) {
    stalledRequests += requests ? change : 0;
    stalledAnswers += answers ? change : 0;
  }

  void refuse(int change) {
    refusals += change;
  }

  void slow(long latency, long jitter, int sign) {
    latencyNanos += sign * latency;
    jitterNanos += sign * jitter;
  }

  /** Zero removes the limit. */
  void throttle(long perSecond) {
    bytesPerSecond = perSecond;
  }

  /** Zero bytes end the slicing. */
  void slice(long bytes, long pauseNanos) {
    sliceBytes = bytes;
    slicePauseNanos = pauseNanos;
  }

  long latencyNanos() {
    return latencyNanos;
  }

  long jitterNanos() {
    return jitterNanos;
  }

  /** The transfer time of {@code bytes}, without the latency. */
  long transferNanos(int bytes) {
    long nanos = bytesPerSecond > 0 ? bytes * 1_000_000_000L / bytesPerSecond : 0;
    if (sliceBytes > 0) {
      nanos += (bytes - 1) / sliceBytes * slicePauseNanos;
    }
    return nanos;
  }
}
