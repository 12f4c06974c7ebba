package dev.ordeal.certify;

import dev.ordeal.yaml.LocatedNode;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/**
 * A promise of an objective file, with the share of trials in which it must hold.
 *
 * @param entry the name and the terms as in a scenario, without the share
 * @param share the share of trials in which it must hold; empty for every trial
 */
record PromisedShare(LocatedNode.Entry entry, Optional<Double> share) {
  /** A number, with or without a unit, or a word. */
  private static final Pattern PLAIN =
      Pattern.compile("(?!(?i)null$)[\\w.][\\w./+-]*( ?[a-zA-Z%]+)?");

  String name() {
    return entry.key().text();
  }

  /** The terms in the scenario language: {@code { at-most: 30s }}. */
  String terms() {
    if (!(entry.value() instanceof LocatedNode.Mapping mapping) || mapping.entries().isEmpty()) {
      return "{}";
    }

    return mapping.entries().stream()
        .map(term -> term.key().text() + ": " + written(term.value()))
        .collect(Collectors.joining(", ", "{ ", " }"));
  }

  private static String written(LocatedNode value) {
    return switch (value) {
      case LocatedNode.Scalar text when PLAIN.matcher(text.text()).matches() -> text.text();
      case LocatedNode.Scalar text -> JsonMapper.shared().writeValueAsString(text.text());
      case LocatedNode.Sequence list ->
          list.items().stream()
              .map(PromisedShare::written)
              .collect(Collectors.joining(", ", "[", "]"));
      default -> "";
    };
  }
}
