package dev.ordeal.containers;

import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.DiskKeeper;
import dev.ordeal.containers.store.DerivedImage;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.plan.Images;
import dev.ordeal.environment.plan.StoreKind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The images of the stores that {@code docker/setup} leaves out: {@code docker/store-image} builds
 * them on first use. Each is checked at most once per process.
 */
public final class StoreImages {
  private static final InstallationScript SCRIPT = new InstallationScript("docker/store-image");
  private static final Set<String> BUILT = new HashSet<>();

  private StoreImages() {}

  /**
   * Builds the image of a store, unless it is the user's own.
   *
   * @throws EnvironmentFailed when it cannot be built, or the user's own is missing
   */
  public static void buildIfNeeded(StoreKind kind, Images images) {
    String image = images.store(kind);
    if (images.hasCustom(kind)) {
      requireOwn(image);
    } else if (kind != StoreKind.DEFAULT) {
      build(SCRIPT, image, List.of(kind.product()));
    }
  }

  /**
   * Builds an image whose parents exist.
   *
   * @throws EnvironmentFailed when it cannot be built
   */
  static void buildIfNeeded(DerivedImage image) {
    List<String> arguments = new ArrayList<>(List.of(image.recipe(), image.name()));
    arguments.addAll(image.parents());
    build(new InstallationScript(image.script()), image.name(), arguments);
  }

  static void buildDiskKeeper() {
    build(SCRIPT, DiskKeeper.IMAGE, List.of("disks"));
  }

  static void buildKeepalived() {
    build(SCRIPT, Keepalived.IMAGE, List.of("keepalived"));
  }

  static void buildPrometheus() {
    build(SCRIPT, PrometheusContainer.IMAGE, List.of("prometheus"));
  }

  private static void requireOwn(String image) {
    ContainerEngine engine = ContainerEngine.connect();
    try {
      engine.versions(image);
    } catch (EnvironmentFailed missing) {
      throw new EnvironmentFailed(
          "could not find the store's image '%1$s'; run docker pull %1$s".formatted(image),
          missing);
    }
  }

  private static synchronized void build(
      InstallationScript script, String image, List<String> arguments) {
    if (!BUILT.contains(image)) {
      script.run("the image " + image, arguments);
      BUILT.add(image);
    }
  }
}
