package dev.ordeal.containers;

import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.store.DerivedImage;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.Images;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.Versions;
import dev.ordeal.environment.running.Operation;
import dev.ordeal.promises.Capability;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The images of an environment's members, with the versions that its plan asks for. */
record MemberImages(EnvironmentPlan plan) {
  /** The image of a node, before the store adds to it. */
  String node(AgentPlan.Kind agent) {
    return last(plan.images().node(agent), ofNode(agent));
  }

  String store() {
    return last(plan.images().store(plan.store().kind()), ofStore());
  }

  /** Those that change a version, each after its parent. */
  List<DerivedImage> derived(Collection<AgentPlan.Kind> agents) {
    return Stream.concat(
            ofStore().stream(), agents.stream().flatMap(agent -> ofNode(agent).stream()))
        .toList();
  }

  private List<DerivedImage> ofNode(AgentPlan.Kind agent) {
    Versions versions = plan.images().versions();
    String usual = plan.images().node(agent);
    List<DerivedImage> chain = new ArrayList<>();
    versions
        .postgresql()
        .ifPresent(major -> chain.add(version("postgresql", usual, major.toString())));
    versions
        .patroni()
        .ifPresent(release -> chain.add(version("patroni", last(usual, chain), release)));
    return chain;
  }

  private List<DerivedImage> ofStore() {
    StoreKind kind = plan.store().kind();
    return plan
        .images()
        .versions()
        .of(kind)
        .map(minor -> version(kind.product(), plan.images().store(kind), minor))
        .stream()
        .toList();
  }

  private static DerivedImage version(String program, String parent, String version) {
    return new DerivedImage("docker/version-image", program, List.of(parent, version));
  }

  private static String last(String usual, List<DerivedImage> chain) {
    return chain.isEmpty() ? usual : chain.getLast().name();
  }

  /** An image with the nodes' version of PostgreSQL. */
  String tools() {
    return node(plan.agent().imageOf(plan.nodes().getFirst()));
  }

  /** Builds what {@link #updated} would have to. */
  void prepare(List<Operation.UpdateNode> updates) {
    build();
    updates.forEach(update -> updated(update, Optional.empty()));
  }

  /**
   * The image to which a node is updated, before the store adds to it; both are built if necessary.
   *
   * @throws UnsupportedProject if there is no such image
   */
  String updated(Operation.UpdateNode update, Optional<String> lastUpdate) {
    String original = node(plan.agent().imageOf(update.node()));
    Optional<DerivedImage> derived =
        update.patroni().map(release -> version("patroni", original, release));
    derived.ifPresent(StoreImages::buildIfNeeded);
    String image =
        update
            .image()
            .or(() -> derived.map(DerivedImage::name))
            .or(() -> lastUpdate)
            .orElse(original);
    try {
      ContainerEngine.connect().versions(image);
    } catch (EnvironmentFailed missing) {
      throw new UnsupportedProject(
          "could not find the image '%1$s'; run docker pull %1$s, or build it".formatted(image));
    }
    EnvironmentContainers.storeLaunch(plan, Optional.empty())
        .derivedImages(List.of(image))
        .forEach(StoreImages::buildIfNeeded);
    return image;
  }

  /** Builds those that are missing or outdated. */
  void build() {
    Images images = plan.images();
    Set<AgentPlan.Kind> agents =
        plan.nodes().stream().map(plan.agent()::imageOf).collect(Collectors.toSet());
    ReferenceImage.buildIfNeeded(agents, images);
    StoreImages.buildIfNeeded(plan.store().kind(), images);
    plan.virtualAddress().ifPresent(_ -> StoreImages.buildKeepalived());
    if (plan.offers(Capability.BLOCK_STORAGE)) {
      StoreImages.buildDiskKeeper();
    }

    derived(agents).forEach(StoreImages::buildIfNeeded);
    EnvironmentContainers.storeLaunch(plan, Optional.empty())
        .derivedImages(agents.stream().sorted().map(this::node).toList())
        .forEach(StoreImages::buildIfNeeded);
  }

  /** The versions of their programs. */
  SortedMap<String, String> versions() {
    Images images = plan.images();

    List<String> names = new ArrayList<>(List.of(images.toxiproxy(), store(), images.haproxy()));
    plan.nodes().stream()
        .map(plan.agent()::imageOf)
        .distinct()
        .forEach(kind -> names.add(node(kind)));
    ContainerEngine engine = ContainerEngine.connect();
    SortedMap<String, String> versions = new TreeMap<>();
    names.forEach(image -> versions.putAll(engine.versions(image)));
    if (plan.pooler().isEmpty()) {
      versions.remove("pgbouncer");
    }
    if (!plan.usesPgBackRest()) {
      versions.remove("pgbackrest");
    }
    return versions;
  }
}
