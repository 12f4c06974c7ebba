package dev.ordeal.certify;

import dev.ordeal.yaml.LocatedNode;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A promise of an objective file, with the share of trials in which it must hold.
 *
 * @param entry the name and the terms as in a scenario, without the share
 * @param share the share of trials in which it must hold; empty for every trial
 */
record PromisedShare(LocatedNode.Entry entry, Optional<Double> share) {
  String name() {
    return entry.key().text();
  }

  /** The terms in the scenario language: {@code { at-most: 30s }}. */
  String terms() {
    if (!(entry.value() instanceof LocatedNode.Mapping mapping) || mapping.entries().isEmpty()) {
      return "{}";
    }
    // All terms are numbers, with or without a unit, or single words.
    return mapping.entries().stream()
        .map(term ->
            term.key().text()
                + ": "
                + (term.value() instanceof LocatedNode.Scalar value ? value.text().strip() : ""))
        .collect(Collectors.joining(", ", "{ ", " }"));
  }
}
