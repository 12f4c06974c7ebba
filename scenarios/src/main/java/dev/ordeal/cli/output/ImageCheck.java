package dev.ordeal.cli.output;

import dev.ordeal.environment.plan.Images;
import dev.ordeal.environment.plan.StoreKind;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Checks that every image that a run needs exists, and prints the versions.
 *
 * @param versions returns the versions in an image's labels; throws if there is no such image
 * @param runsBuildTheReference whether a run builds the image of the reference agent
 */
public record ImageCheck(
    Function<String, Map<String, String>> versions, boolean runsBuildTheReference) {
  /** Whether scenarios can run, under the reference agent and under Patroni. */
  public boolean check(Images images, String reaper, PrintWriter out) {
    SortedMap<String, String> found = new TreeMap<>();
    boolean ready = true;
    for (String image :
        List.of(
            reaper,
            images.toxiproxy(),
            images.store(StoreKind.DEFAULT),
            images.haproxy(),
            images.postgres())) {
      ready &= checkImage(image, found, out);
    }
    ready &= checkReference(images.reference(), found, out);
    out.println("versions    " + versionsText(found));
    return ready;
  }

  private boolean checkImage(String image, SortedMap<String, String> found, PrintWriter out) {
    Optional<String> missing = findMissing(image, found, out);
    missing.ifPresent(reason -> out.println("image       " + image + " is missing: " + reason));
    return missing.isEmpty();
  }

  private boolean checkReference(String image, SortedMap<String, String> found, PrintWriter out) {
    if (!runsBuildTheReference) {
      return checkImage(image, found, out);
    }
    if (findMissing(image, found, out).isPresent()) {
      out.println("image       " + image + " is not built yet; the first run builds it");
    }
    return true;
  }

  private Optional<String> findMissing(
      String image, SortedMap<String, String> found, PrintWriter out) {
    try {
      Map<String, String> labels = versions.apply(image);
      out.println("image       " + image + ": " + text(labels));
      found.putAll(labels);
      return Optional.empty();
    } catch (RuntimeException missing) {
      return Optional.of(String.valueOf(missing.getMessage()));
    }
  }

  /** The versions without the digests, which are printed with the images. */
  private static String versionsText(SortedMap<String, String> found) {
    var versions = new TreeMap<>(found);
    versions.keySet().removeIf(name -> name.startsWith("image "));
    return text(versions);
  }

  private static String text(Map<String, String> versions) {
    return versions.entrySet().stream()
        .map(version -> version.getKey() + " " + version.getValue())
        .collect(Collectors.joining(", "));
  }
}
