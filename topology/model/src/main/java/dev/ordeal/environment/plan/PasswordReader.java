package dev.ordeal.environment.plan;

import dev.ordeal.environment.compose.ComposeFailed;
import dev.ordeal.environment.compose.ComposeProject;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.TextFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Resolves the password references of an environment file. */
final class PasswordReader {
  private final ComposeProject project;
  private final Path folder;
  private final List<String> members;
  private final Problems problems;
  private ComposeProject.@Nullable Model model;
  private boolean failed;

  /**
   * @param folder that of the environment file
   * @param members the services whose variables are searched first, in order
   */
  PasswordReader(ComposeProject project, Path folder, List<String> members, Problems problems) {
    this.project = project;
    this.folder = folder;
    this.members = List.copyOf(members);
    this.problems = problems;
  }

  /** The password; empty, with the problem noted, if it is not there. */
  Optional<String> read(PasswordSource source) {
    return switch (source) {
      case PasswordSource.Plain plain -> Optional.of(plain.text());
      case PasswordSource.Variable variable ->
          variable(variable)
              .flatMap(text ->
                  variable.key().isEmpty()
                      ? Optional.of(text)
                      : underKey(text, variable.key().get(), variable.name(), variable.position()));
      case PasswordSource.InFile inFile -> inFile(inFile);
    };
  }

  private Optional<String> variable(PasswordSource.Variable variable) {
    if (failed) {
      return Optional.empty();
    }
    try {
      ComposeProject.Model known = model;
      if (known == null) {
        known = project.read();
        model = known;
      }
      Optional<String> value = known.variable(members, variable.name());
      if (value.isEmpty()) {
        value = project.variable(variable.name());
      }
      return value.isPresent()
          ? value
          : problems.none(
              variable.position(),
              "the compose project has no variable `" + variable.name() + "`",
              "set it in a node's service, in `.env` or in this shell");
    } catch (ComposeFailed failure) {
      failed = true;
      return problems.none(
          new Position(project.file().toString(), failure.line(), 1),
          String.valueOf(failure.getMessage()),
          "");
    }
  }

  private Optional<String> inFile(PasswordSource.InFile source) {
    Path file = folder.resolve(source.file()).normalize();
    if (!Files.isRegularFile(file)) {
      return problems.none(
          source.position(),
          "there is no file `" + source.file() + "`",
          "use a path relative to this file");
    }
    Optional<String> text = TextFile.read(file, problems);
    if (source.key().isEmpty()) {
      return text.map(String::strip);
    }
    return text.flatMap(
        found -> underKey(found, source.key().get(), source.file(), source.position()));
  }

  /** The parser's own messages are not passed on: they may quote the password. */
  private Optional<String> underKey(String yaml, String key, String name, Position reference) {
    var syntax = new Problems();
    Optional<LocatedNode> root = LocatedYaml.read(name, yaml, syntax);
    if (root.isEmpty() || !syntax.isEmpty()) {
      int line =
          syntax.inOrder().stream().findFirst().map(first -> first.position().line()).orElse(1);
      return problems.none(
          reference, "`%s` has invalid YAML in line %d".formatted(name, line), "fix its syntax");
    }
    Optional<LocatedNode> node = root.get().at(key);
    return node.isPresent() && node.get() instanceof LocatedNode.Scalar scalar
        ? Optional.of(scalar.text())
        : problems.none(
            reference,
            "`" + name + "` has no value `" + key + "`",
            "give the full path of the key, separated by dots");
  }
}
