package dev.ordeal.environment.compose;

import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.TextFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds positions in the files of a Compose project, since Compose's model has none. */
public final class ComposePlaces {
  /** The names for problems by absolute path, in the order in which Compose merges the files. */
  private final Map<Path, String> names = new LinkedHashMap<>();

  private final List<LocatedNode> roots = new ArrayList<>();

  /** The names of the files that are not valid YAML. */
  private final List<String> malformed = new ArrayList<>();

  /**
   * @param name the file as the user gave it, for problems
   */
  public ComposePlaces(Path file, String name) {
    this(List.of(file), each -> each.equals(file) ? name : shortName(each));
  }

  private ComposePlaces(List<Path> files, Function<Path, String> naming) {
    files.forEach(file -> add(file, naming));
  }

  /** Names each file by its path from the working directory, if it is below that. */
  public static ComposePlaces in(ComposeProject project) {
    return new ComposePlaces(project.files(), ComposePlaces::shortName);
  }

  /** As {@link #in(ComposeProject)}, for a single file. */
  public static ComposePlaces in(Path file) {
    return new ComposePlaces(List.of(file), ComposePlaces::shortName);
  }

  private static String shortName(Path file) {
    Path here = Path.of("").toAbsolutePath();
    Path whole = file.toAbsolutePath().normalize();
    return (whole.startsWith(here) ? here.relativize(whole) : whole).toString();
  }

  private void add(Path file, Function<Path, String> naming) {
    String name = naming.apply(file);
    if (names.putIfAbsent(file.toAbsolutePath().normalize(), name) == null) {
      var ignored = new Problems();
      Optional<LocatedNode> root =
          TextFile.read(file, ignored).flatMap(text -> LocatedYaml.read(name, text, ignored));
      root.stream()
          .flatMap(node -> entry(node, "include"))
          .flatMap(include -> included(include.value()))
          .forEach(path -> add(file.resolveSibling(path), naming));
      root.ifPresentOrElse(roots::add, () -> malformed.add(name));
    }
  }

  private static Stream<String> included(LocatedNode node) {
    return switch (node) {
      case LocatedNode.Scalar path -> Stream.of(path.text());
      case LocatedNode.Sequence list -> list.items().stream().flatMap(ComposePlaces::included);
      case LocatedNode.Mapping _ -> entry(node, "path").flatMap(path -> included(path.value()));
    };
  }

  /** The place of a refusal by Compose: in the file that it names, or else in the first. */
  public Position of(ComposeFailed refusal) {
    String message = String.valueOf(refusal.getMessage());
    String file =
        names.entrySet().stream()
            .filter(each -> message.contains(each.getKey().toString()))
            .map(Map.Entry::getValue)
            .findFirst()
            // Some versions of Compose name no file in a syntax error.
            .or(() -> malformed.stream().filter(_ -> message.contains("yaml:")).findFirst())
            .orElse(of().file());
    return new Position(file, refusal.line(), 1);
  }

  /**
   * The nearest known place of a key: that of the key above it where it comes from elsewhere. Of
   * several files it is the last that sets a single value, and the first that has a mapping or a
   * list.
   *
   * @param keys from the top of the file; the index of an element of a list, from 0
   */
  public Position of(String... keys) {
    Position place = new Position(names.values().iterator().next(), 1, 1);
    List<LocatedNode> nodes = roots;
    for (String key : keys) {
      List<LocatedNode.Entry> entries = nodes.stream().flatMap(node -> entry(node, key)).toList();
      List<LocatedNode> items = nodes.stream().flatMap(ComposePlaces::items).toList();
      if (!entries.isEmpty()) {
        boolean single = entries.getLast().value() instanceof LocatedNode.Scalar;
        place = (single ? entries.getLast() : entries.getFirst()).key().position();
        nodes = entries.stream().map(LocatedNode.Entry::value).toList();
      } else if (key.matches("\\d{1,5}") && Integer.parseInt(key) < items.size()) {
        nodes = List.of(items.get(Integer.parseInt(key)));
        place = nodes.getFirst().position();
      } else {
        break;
      }
    }
    return place;
  }

  private static Stream<LocatedNode.Entry> entry(LocatedNode node, String key) {
    return node instanceof LocatedNode.Mapping mapping ? mapping.entry(key).stream() : Stream.of();
  }

  private static Stream<LocatedNode> items(LocatedNode node) {
    return node instanceof LocatedNode.Sequence list ? list.items().stream() : Stream.of();
  }
}
