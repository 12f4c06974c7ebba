package dev.ordeal.language;

import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Values;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A step as written in the file, valid or not; gives the positions of its words for problems. */
record WrittenStep(LocatedNode node) {
  /** All steps of a file in order, including invalid ones. */
  static List<WrittenStep> all(Values file) {
    return file.mapping().at(ScenarioForm.STEPS.name()).stream()
        .filter(LocatedNode.Sequence.class::isInstance)
        .flatMap(steps -> StepList.unrolled((LocatedNode.Sequence) steps, new Problems()).stream())
        .map(WrittenStep::new)
        .toList();
  }

  /** The valid step that was read from this one. */
  Optional<Step> in(List<Step> read) {
    return read.stream()
        .filter(step ->
            entries(node).anyMatch(entry -> entry.value().position().equals(step.position())))
        .findFirst();
  }

  /** The verbs among the keys of the step; a valid step has exactly one. */
  List<String> verbs() {
    return StepForm.verbNames().stream().filter(verb -> node.at(verb).isPresent()).toList();
  }

  /** The position of {@code word} as a value, or else of the step. */
  Position word(String word) {
    return scalars(node)
        .filter(scalar -> scalar.text().equals(word))
        .map(LocatedNode.Scalar::position)
        .findFirst()
        .orElse(node.position());
  }

  /** The position of the key at any depth, or else of the step. */
  Position key(String key) {
    return entry(key).map(entry -> entry.key().position()).orElse(node.position());
  }

  /** The position of the key's value at any depth, or else of the step. */
  Position value(String key) {
    return entry(key).map(entry -> entry.value().position()).orElse(node.position());
  }

  private Optional<LocatedNode.Entry> entry(String key) {
    return entries(node).filter(entry -> entry.key().text().equals(key)).findFirst();
  }

  private static Stream<LocatedNode.Entry> entries(LocatedNode node) {
    return node instanceof LocatedNode.Mapping mapping
        ? mapping.entries().stream()
            .flatMap(entry -> Stream.concat(Stream.of(entry), entries(entry.value())))
        : Stream.empty();
  }

  private static Stream<LocatedNode.Scalar> scalars(LocatedNode node) {
    return switch (node) {
      case LocatedNode.Scalar scalar -> Stream.of(scalar);
      case LocatedNode.Sequence sequence -> sequence.items().stream().flatMap(WrittenStep::scalars);
      case LocatedNode.Mapping mapping ->
          mapping.entries().stream().flatMap(entry -> scalars(entry.value()));
    };
  }
}
