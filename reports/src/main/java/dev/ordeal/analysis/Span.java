package dev.ordeal.analysis;

/** A time interval on one node, in nanoseconds since the start of the run. */
public record Span(String node, long fromNs, long toNs) {
  public boolean overlaps(long from, long to) {
    return fromNs <= to && from <= toNs;
  }

  public long lengthNs() {
    return toNs - fromNs;
  }
}
