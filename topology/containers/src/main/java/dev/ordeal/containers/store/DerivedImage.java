package dev.ordeal.containers.store;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

/**
 * An image that a script builds from other images.
 *
 * @param recipe the first argument of the script; the second is the image's name
 * @param parents its further arguments: images, or a version
 */
public record DerivedImage(String script, String recipe, List<String> parents) {
  private static final int TAG_LENGTH = 8;

  public DerivedImage {
    parents = List.copyOf(parents);
  }

  /** The same for the same parents. */
  public String name() {
    byte[] names = String.join(" ", parents).getBytes(StandardCharsets.UTF_8);
    return "ordeal/%s:%s"
        .formatted(recipe, UUID.nameUUIDFromBytes(names).toString().substring(0, TAG_LENGTH));
  }
}
