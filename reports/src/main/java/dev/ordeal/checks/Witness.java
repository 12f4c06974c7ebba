package dev.ordeal.checks;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * An observation with its nodes and time, in nanoseconds since the start of the run.
 *
 * @param isCited whether the explanation of the verdict is about it; files omit this
 */
public record Witness(
    String words, List<String> nodes, long fromNs, long toNs, @JsonIgnore boolean isCited) {
  public Witness {
    nodes = List.copyOf(nodes);
  }

  /** A witness that the explanation is about. */
  @JsonCreator
  public Witness(
      @JsonProperty("words") String words,
      @JsonProperty("nodes") List<String> nodes,
      @JsonProperty("fromNs") long fromNs,
      @JsonProperty("toNs") long toNs) {
    this(words, nodes, fromNs, toNs, true);
  }
}
