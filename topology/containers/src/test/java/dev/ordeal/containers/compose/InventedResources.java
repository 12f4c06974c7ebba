package dev.ordeal.containers.compose;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * An engine for unit tests. It has the volumes whose names begin with {@code shop_}.
 *
 * @param refusal its answer to every pull
 * @param pulled receives the services whose images were pulled
 */
record InventedResources(
    Predicate<String> images,
    Function<String, List<String>> declared,
    Optional<String> refusal,
    Map<String, List<String>> networks,
    List<String> pulled)
    implements CopyRequirements.Resources {
  InventedResources(Predicate<String> images, Function<String, List<String>> declared) {
    this(images, declared, Optional.empty(), Map.of(), new ArrayList<>());
  }

  @Override
  public boolean hasImage(String image) {
    return images.test(image);
  }

  @Override
  public boolean hasVolume(String volume) {
    return volume.startsWith("shop_");
  }

  @Override
  public Optional<String> pull(String service) {
    pulled.add(service);
    return refusal;
  }

  @Override
  public List<String> declaredVolumes(String image) {
    return declared.apply(image);
  }
}
