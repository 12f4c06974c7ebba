package dev.ordeal.architecture;

import static dev.ordeal.architecture.Signatures.ABSTRACT;
import static dev.ordeal.architecture.Signatures.COMPONENTS;
import static dev.ordeal.architecture.Signatures.EXTENSIBLE;
import static dev.ordeal.architecture.Signatures.PREFIX;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The signatures of a release, and their comparison with compiled classes.
 *
 * @param types by binary name, without {@code dev.ordeal.}
 */
record PublicApi(SortedMap<String, Entry> types) {
  record Entry(String kind, List<String> lines) {
    List<String> expanded() {
      return lines.stream().flatMap(line -> Signatures.expand(line).stream()).toList();
    }
  }

  /** Describes the accessible ones of {@code roots} and every type of Ordeal that they reach. */
  static PublicApi reachableFrom(Collection<Class<?>> roots) {
    SortedMap<String, Entry> types = new TreeMap<>();
    Set<Class<?>> seen = new HashSet<>();
    var queue = new ArrayDeque<>(roots.stream().filter(Signatures::isAccessible).toList());
    while (!queue.isEmpty()) {
      Class<?> type = queue.remove();
      if (!type.getName().startsWith(PREFIX) || !seen.add(type)) {
        continue;
      }
      var signatures = new Signatures(type);
      if (Signatures.isAccessible(type)) {
        types.put(
            type.getName().substring(PREFIX.length()),
            new Entry(signatures.kind(), signatures.toStore()));
      }
      queue.addAll(signatures.reachable());
    }
    return new PublicApi(types);
  }

  /** Reads what {@link #text} wrote. Lines that start with {@code #} are comments. */
  static PublicApi parse(String text) {
    SortedMap<String, Entry> types = new TreeMap<>();
    List<String> lines = new ArrayList<>();
    int number = 0;
    for (String line : text.lines().toList()) {
      number++;
      if (line.isBlank() || line.startsWith("#")) {
        continue;
      }
      String[] heading = line.split(" ", 2);
      if (line.startsWith("  ") && !types.isEmpty()) {
        lines.add(line.strip());
      } else if (heading.length == 2 && !heading[0].isEmpty() && !types.containsKey(heading[0])) {
        lines = new ArrayList<>();
        types.put(heading[0], new Entry(heading[1], lines));
      } else {
        throw new IllegalArgumentException(
            "line %d: expected a new type and its kind, or an indented member: %s"
                .formatted(number, line));
      }
    }
    return new PublicApi(types);
  }

  String text() {
    var text = new StringBuilder();
    for (Map.Entry<String, Entry> type : types.entrySet()) {
      text.append(type.getKey()).append(' ').append(type.getValue().kind()).append('\n');
      type.getValue().lines().forEach(line -> text.append("  ").append(line).append('\n'));
    }
    return text.toString();
  }

  static Optional<Class<?>> load(String name, ClassLoader loader) {
    try {
      return Optional.of(Class.forName(PREFIX + name, false, loader));
    } catch (ClassNotFoundException e) {
      return Optional.empty();
    }
  }

  /** The types and members that {@code released} lacks. */
  List<String> additionsTo(PublicApi released) {
    List<String> added = new ArrayList<>();
    types.forEach((name, entry) -> {
      Entry known = released.types.get(name);
      if (known == null) {
        added.add(name);
      } else {
        List<String> lines = known.expanded();
        entry.expanded().stream()
            .filter(line -> !lines.contains(line))
            .forEach(line -> added.add(name + ": " + line));
      }
    });
    return added;
  }

  /** One message for each incompatible change in the classes of {@code loader}. */
  List<String> breaksIn(ClassLoader loader) {
    List<String> breaks = new ArrayList<>();
    for (Map.Entry<String, Entry> type : types.entrySet()) {
      load(type.getKey(), loader)
          .filter(Signatures::isAccessible)
          .map(current -> compare(type.getValue(), new Signatures(current)))
          .orElse(List.of("the type is missing or not public; keep it under this name"))
          .forEach(message -> breaks.add(PREFIX + type.getKey() + ": " + message));
    }
    return breaks;
  }

  private static List<String> compare(Entry released, Signatures current) {
    if (!released.kind().equals(current.kind())) {
      return List.of(
          "changed from %s to %s; restore the declaration"
              .formatted(released.kind(), current.kind()));
    }
    Set<String> available = current.all();
    if (released.lines().contains(EXTENSIBLE) && !available.contains(EXTENSIBLE)) {
      return List.of("can no longer be extended; do not make it final or sealed");
    }
    List<String> breaks = new ArrayList<>();
    for (String stored : released.lines()) {
      for (String line : Signatures.expand(stored)) {
        if (!available.contains(line)) {
          breaks.add("\"%s\" was changed or removed; %s".formatted(line, hint(line)));
        }
      }
      if (stored.startsWith(COMPONENTS) && isReordered(stored, current)) {
        // With equal types the old constructor would still compile, with its arguments swapped.
        breaks.add("the components were reordered; restore their order");
      }
    }
    if (released.lines().contains(EXTENSIBLE)) {
      for (String method : current.toImplement()) {
        if (!released.lines().contains(ABSTRACT + method)) {
          breaks.add(
              "\"%s\" is a new abstract method; give it a default implementation"
                  .formatted(method));
        }
      }
    }
    return breaks;
  }

  private static boolean isReordered(String stored, Signatures current) {
    List<String> before = Signatures.componentsIn(stored);
    List<String> now = current.components();
    return !before.stream()
        .filter(now::contains)
        .toList()
        .equals(now.stream().filter(before::contains).toList());
  }

  private static String hint(String line) {
    return line.contains("(") ? "keep it, as a @Deprecated delegate if replaced" : "restore it";
  }
}
