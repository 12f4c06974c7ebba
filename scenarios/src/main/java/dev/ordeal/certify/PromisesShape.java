package dev.ordeal.certify;

import dev.ordeal.language.ScenarioReader;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * The promises of an objective file: those of the scenario language, each with the share of trials
 * under {@code in}. Names and terms are checked with the scenarios, which may lack what a promise
 * needs.
 */
final class PromisesShape implements Shape<List<PromisedShare>> {
  private static final String IN = "in";
  private static final double LEAST = 0.5;

  private static final Shape<Double> SHARE =
      Scalars.PERCENT.that(
          share -> share >= LEAST && share < 1,
          "`in` must be at least 50% and less than 100%",
          "use a value such as 99%, or omit `in` for a promise that must hold in every trial");

  @Override
  public Optional<List<PromisedShare>> read(LocatedNode node, Problems problems) {
    if (!(node instanceof LocatedNode.Mapping promises) || promises.entries().isEmpty()) {
      return problems.none(
          node.position(),
          "expected a mapping of promises",
          "write them as `writes-out: { at-most: 30s, in: 99% }`");
    }
    int before = problems.size();
    List<PromisedShare> read = new ArrayList<>();
    promises.entries().forEach(promise -> read.add(promise(promise, problems)));
    if (problems.size() > before) {
      return Optional.empty();
    }
    return read.stream().anyMatch(promise -> promise.share().isPresent())
        ? Optional.of(read)
        : problems.none(
            node.position(),
            "cannot compute the number of trials: no promise has `in`",
            "add `in: 99%` to at least one");
  }

  private static PromisedShare promise(LocatedNode.Entry promise, Problems problems) {
    if (!(promise.value() instanceof LocatedNode.Mapping terms)) {
      return new PromisedShare(promise, Optional.empty());
    }
    var withoutShare =
        new LocatedNode.Mapping(
            terms.position(),
            terms.entries().stream().filter(term -> !term.key().text().equals(IN)).toList());
    return new PromisedShare(
        new LocatedNode.Entry(promise.key(), withoutShare),
        terms.entry(IN).flatMap(share -> SHARE.read(share.value(), problems)));
  }

  /** The schema of a scenario's promises, with {@code in} added to each. */
  @Override
  public SequencedMap<String, Object> schema() {
    SequencedMap<String, Object> share = new LinkedHashMap<>();
    share.put(
        "description",
        "The minimum percentage of trials in which the promise must hold (default: every trial).");
    share.putAll(SHARE.schema());
    SequencedMap<String, Object> promises = ofScenarios("promises");
    SequencedMap<String, Object> all = copy(promises.get("properties"));
    all.replaceAll((_, each) -> {
      SequencedMap<String, Object> promise = copy(each);
      SequencedMap<String, Object> terms = copy(promise.get("properties"));
      terms.put(IN, share);
      promise.put("properties", terms);
      return promise;
    });
    promises.put("properties", all);
    return promises;
  }

  /** The schema of a key of scenario files. */
  static SequencedMap<String, Object> ofScenarios(String key) {
    return copy(copy(ScenarioReader.schema().get("properties")).get(key));
  }

  private static SequencedMap<String, Object> copy(@Nullable Object schema) {
    SequencedMap<String, Object> copy = new LinkedHashMap<>();
    if (schema instanceof Map<?, ?> keys) {
      keys.forEach((key, value) -> copy.put(String.valueOf(key), value));
    }
    return copy;
  }
}
