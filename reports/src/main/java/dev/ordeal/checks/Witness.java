package dev.ordeal.checks;

import java.util.List;

/**
 * An observation that a verdict cites as proof, with its nodes and its time in nanoseconds since
 * the start of the run.
 */
public record Witness(String words, List<String> nodes, long fromNs, long toNs) {
  public Witness {
    nodes = List.copyOf(nodes);
  }
}
