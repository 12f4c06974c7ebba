package dev.ordeal.language;

import dev.ordeal.checks.Expected;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.TextFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What {@code list} shows of a scenario.
 *
 * @param breaks the promises that Patroni is expected to break
 * @param mayBreak those that it breaks in some runs
 */
public record ScenarioSummary(
    String title, String environment, List<String> breaks, List<String> mayBreak) {

  /** Empty if the file is invalid. */
  public static Optional<ScenarioSummary> of(Path file) {
    return ScenarioReader.read(file, new Problems())
        .map(scenario -> {
          Expected expected = scenario.expectedOf("patroni");
          return new ScenarioSummary(
              scenario.title(), scenario.plan().name(), expected.breaks(), expected.mayBreak());
        });
  }

  /** The same for a file of the library, without the validation, which takes most of the time. */
  public static Optional<ScenarioSummary> ofShipped(Path file) {
    var ignored = new Problems();
    return TextFile.read(file, ignored)
        .flatMap(text -> LocatedYaml.read(file.toString(), text, ignored))
        .flatMap(root -> {
          Optional<LocatedNode> expected =
              root.at("expected.patroni").or(() -> root.at("expected.any"));
          List<String> title = words(root.at("scenario"));
          List<String> environment =
              words(root.at("environment.based-on").or(() -> root.at("environment")));
          return title.isEmpty() || environment.isEmpty()
              ? Optional.empty()
              : Optional.of(
                  new ScenarioSummary(
                      title.getFirst(),
                      environment.getFirst(),
                      words(expected.flatMap(entry -> entry.at("breaks"))),
                      words(expected.flatMap(entry -> entry.at("may-break")))));
        });
  }

  private static List<String> words(Optional<LocatedNode> node) {
    return switch (node.orElse(null)) {
      case LocatedNode.Scalar one -> List.of(one.text());
      case LocatedNode.Sequence all ->
          all.items().stream().flatMap(item -> words(Optional.of(item)).stream()).toList();
      case null, default -> List.of();
    };
  }
}
