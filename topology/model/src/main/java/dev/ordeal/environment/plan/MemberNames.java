package dev.ordeal.environment.plan;

import dev.ordeal.environment.Link;
import dev.ordeal.evidence.Event;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Shapes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.IntStream;

/**
 * Reads and validates the names of members in an environment file. They are host names, while
 * Compose allows more in those of services.
 */
public final class MemberNames {
  /** Leaves room for a suffix within the 63 characters of a name. */
  private static final int LONGEST = 52;

  /** Scenarios and evidence use these words in the same places as names. */
  private static final List<String> RESERVED =
      List.of(Link.CLIENTS, "leader", Event.PRIMARY, Event.REPLICAS);

  static final Shape<Located<NodeName>> SHAPE =
      Scalars.scalar(
              "a name",
              schema(),
              "use lowercase letters, digits and hyphens, such as node1",
              text -> NodeName.isValid(text) ? Optional.of(new NodeName(text)) : Optional.empty())
          .located();

  private MemberNames() {}

  /** A number of members named {@code prefix1} and so on, or a list of names. */
  static Shape<List<Located<NodeName>>> listOrCount(String prefix, int least) {
    return Shapes.either(
        node -> node instanceof LocatedNode.Sequence,
        Shapes.listOf("names", SHAPE),
        Scalars.count(least, 99)
            .located()
            .map(count ->
                IntStream.rangeClosed(1, count.value())
                    .mapToObj(i -> new Located<>(count.position(), new NodeName(prefix + i)))
                    .toList()));
  }

  /** A distinct name for each of {@code services}; a service keeps its own where that is valid. */
  public static SequencedMap<String, NodeName> ofServices(List<String> services) {
    SequencedMap<String, NodeName> names = new LinkedHashMap<>();
    for (String service : services) {
      String wanted = similarTo(service);
      String name = wanted;
      for (int i = 2;
          names.containsValue(new NodeName(name))
              || (!name.equals(service) && services.contains(name));
          i++) {
        name = wanted + "-" + i;
      }
      names.put(service, new NodeName(name));
    }
    return names;
  }

  private static String similarTo(String service) {
    String name = service;
    if (!NodeName.isValid(name) || name.length() > LONGEST) {
      name = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
      name = name.substring(0, Math.min(name.length(), LONGEST)).replaceAll("^-|-$", "");
    }
    if (name.isEmpty()) {
      return "member";
    }
    return RESERVED.contains(name) || name.startsWith("the-") ? "service-" + name : name;
  }

  private static SequencedMap<String, Object> schema() {
    SequencedMap<String, Object> schema = Shape.schema("type", "string");
    schema.put("pattern", "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$");
    return schema;
  }
}
