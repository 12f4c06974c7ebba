package dev.ordeal.certify;

import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.yaml.LocatedNode;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Resolves the path of an environment file that lies beside an objective file. The scenarios, which
 * may be elsewhere, need its absolute path.
 */
final class ObjectiveEnvironment {
  private static final String BASED_ON = "based-on";

  private ObjectiveEnvironment() {}

  /** {@code environment} with the absolute path of its file, if that is in {@code folder}. */
  static LocatedNode withPath(LocatedNode environment, Path folder) {
    return switch (environment) {
      case LocatedNode.Scalar name ->
          file(name.text(), folder)
              .<LocatedNode>map(
                  file -> new LocatedNode.Scalar(name.position(), file.toString(), name.quoted()))
              .orElse(name);
      case LocatedNode.Mapping changes ->
          new LocatedNode.Mapping(
              changes.position(),
              changes.entries().stream()
                  .map(entry ->
                      entry.key().text().equals(BASED_ON)
                          ? new LocatedNode.Entry(entry.key(), withPath(entry.value(), folder))
                          : entry)
                  .toList());
      case LocatedNode.Sequence list -> list;
    };
  }

  private static Optional<Path> file(String name, Path folder) {
    return Stream.of("environments/%s.yaml", "environments/%s.yml", "%s", "%s.yaml", "%s.yml")
        .map(form -> folder.toAbsolutePath().resolve(form.formatted(name)).normalize())
        .filter(EnvironmentReader::declaresOne)
        .findFirst();
  }
}
