package dev.ordeal.environment.plan;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The container images of an environment. A part without a custom image uses {@code
 * ordeal/PART:local}, which {@code docker/setup} builds.
 *
 * @param custom the user's own images by part: {@code toxiproxy}, {@code haproxy}, {@code
 *     postgres}, {@code reference}, or the {@link StoreKind#product} of a store
 * @param versions those that replace the programs of these images
 */
public record Images(SortedMap<String, String> custom, Versions versions) {
  private static final String PROPERTY = "ordeal.image.";
  private static final String TOXIPROXY = "toxiproxy";
  private static final String HAPROXY = "haproxy";
  private static final String POSTGRES = "postgres";
  private static final String REFERENCE = "reference";

  public Images {
    custom = Collections.unmodifiableSortedMap(new TreeMap<>(custom));
  }

  /**
   * The default for plans: custom images come from the system properties {@code ordeal.image.*}.
   */
  public static Images configured() {
    SortedMap<String, String> custom = new TreeMap<>();
    for (String name : System.getProperties().stringPropertyNames()) {
      if (name.startsWith(PROPERTY)) {
        custom.put(name.substring(PROPERTY.length()), System.getProperty(name));
      }
    }
    return new Images(custom, Versions.USUAL);
  }

  /** The same images, with {@code image} for {@code part}. */
  public Images with(String part, String image) {
    SortedMap<String, String> changed = new TreeMap<>(custom);
    changed.put(part, image);
    return new Images(changed, versions);
  }

  /** The same images with other versions. */
  public Images with(Versions other) {
    return new Images(custom, other);
  }

  public String toxiproxy() {
    return of(TOXIPROXY);
  }

  public String store(StoreKind kind) {
    return of(kind.product());
  }

  public String haproxy() {
    return of(HAPROXY);
  }

  /** PostgreSQL with Patroni. */
  public String postgres() {
    return of(POSTGRES);
  }

  /** PostgreSQL with both Patroni and the reference agent. */
  public String reference() {
    return of(REFERENCE);
  }

  /** The image of a node that runs this agent. */
  public String node(AgentPlan.Kind agent) {
    return switch (agent) {
      case PATRONI -> postgres();
      case REFERENCE -> reference();
      case OTHER -> throw new IllegalArgumentException("only a Compose file names such an image");
    };
  }

  /** Whether an environment with this store needs an image that {@code docker/setup} builds. */
  public boolean needSetup(StoreKind store) {
    return !custom.keySet().containsAll(List.of(TOXIPROXY, store.product(), HAPROXY, POSTGRES));
  }

  /** Whether the image of this store is the user's own, which Ordeal never builds. */
  public boolean hasCustom(StoreKind store) {
    return custom.containsKey(store.product());
  }

  /** Whether the image of the reference agent is the user's own, which Ordeal never builds. */
  public boolean hasCustomReference() {
    return custom.containsKey(REFERENCE);
  }

  private String of(String part) {
    return custom.getOrDefault(part, "ordeal/" + part + ":local");
  }
}
