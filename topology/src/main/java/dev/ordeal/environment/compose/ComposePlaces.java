package dev.ordeal.environment.compose;

import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.TextFile;
import java.nio.file.Path;
import java.util.Optional;

/** Finds positions in a compose file, since Compose's model has none. */
public final class ComposePlaces {
  private final Position start;
  private final Optional<LocatedNode> root;

  /**
   * @param name the file as the user gave it, for problems
   */
  public ComposePlaces(Path file, String name) {
    start = new Position(name, 1, 1);
    var ignored = new Problems();
    root = TextFile.read(file, ignored).flatMap(text -> LocatedYaml.read(name, text, ignored));
  }

  /** Names the file by its path from the working directory, if it is below that. */
  public static ComposePlaces in(Path file) {
    Path here = Path.of("").toAbsolutePath();
    Path whole = file.toAbsolutePath().normalize();
    return new ComposePlaces(
        whole, (whole.startsWith(here) ? here.relativize(whole) : whole).toString());
  }

  /**
   * The nearest known place of a key: that of the key above it where it comes from elsewhere.
   *
   * @param keys from the top of the file; the index of an element of a list, from 0
   */
  public Position of(String... keys) {
    Position place = start;
    Optional<LocatedNode> node = root;
    for (String key : keys) {
      switch (node.orElse(null)) {
        case LocatedNode.Mapping mapping when mapping.entry(key).isPresent() -> {
          LocatedNode.Entry entry = mapping.entry(key).get();
          place = entry.key().position();
          node = Optional.of(entry.value());
        }
        case LocatedNode.Sequence list
            when key.matches("\\d{1,5}") && Integer.parseInt(key) < list.items().size() -> {
          LocatedNode item = list.items().get(Integer.parseInt(key));
          place = item.position();
          node = Optional.of(item);
        }
        case null, default -> {
          return place;
        }
      }
    }
    return place;
  }
}
