package dev.ordeal.containers.compose;

import dev.ordeal.containers.addresses.Ipv4Range;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.environment.compose.AllowedProject;
import dev.ordeal.environment.compose.ComposeFailed;
import dev.ordeal.environment.compose.ComposePlaces;
import dev.ordeal.environment.compose.ComposeProject;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * What the container engine must have before a copy of a compose project can start: its images, and
 * the subnets in which the file fixes addresses.
 */
public final class CopyRequirements {
  private final JsonNode model;
  private final ComposePlaces places;
  private final Problems problems;

  CopyRequirements(JsonNode model, ComposePlaces places, Problems problems) {
    this.model = model;
    this.places = places;
    this.problems = problems;
  }

  /**
   * Notes what is missing for copies of {@code plans}, with its place in their compose files. Adds
   * notes on what the copies leave out. Pulls missing images, but starts nothing. Other plans have
   * no such requirements.
   *
   * @throws dev.ordeal.environment.EnvironmentFailed when no engine answers
   */
  public static void check(Collection<EnvironmentPlan> plans, Problems problems) {
    plans.stream()
        .flatMap(plan -> plan.compose().stream())
        .distinct()
        .forEach(compose -> check(compose, problems));
  }

  private static void check(ComposePlan compose, Problems problems) {
    ComposePlaces places = ComposePlaces.in(compose.file());
    try {
      JsonNode model =
          new ComposeProject(compose.file(), compose.profiles(), compose.variables()).read().root();
      check(ContainerEngine.connect(), compose, model, problems)
          .report(places)
          .forEach(problems::note);
    } catch (ComposeFailed e) {
      Position start = places.of();
      problems.add(new Position(start.file(), e.line(), 1), String.valueOf(e.getMessage()), "");
    }
  }

  /**
   * Notes why there can be no copy of {@code compose}, and returns what a copy gets of it.
   *
   * @param original what Compose says that the file means
   */
  static AllowedProject check(
      ContainerEngine engine, ComposePlan compose, JsonNode original, Problems problems) {
    var allowed = new AllowedProject(original);
    var requirements =
        new CopyRequirements(allowed.model(), ComposePlaces.in(compose.file()), problems);
    requirements.checkMembers(
        compose.members().values().stream().map(ComposePlan.Member::service).toList(), original);
    requirements.check(new CopyResources(engine, compose, allowed.model()));
    return allowed;
  }

  /** Members need addresses of their own, between which connections can be cut. */
  void checkMembers(List<String> members, JsonNode original) {
    List<String> missing =
        members.stream().filter(each -> !model.path("services").has(each)).toList();
    if (!missing.isEmpty()) {
      problems.add(
          places.of("services"),
          "the project has no service for the members " + String.join(", ", missing),
          "correct `compose.services` or `compose.profiles` in the environment file");
    }
    for (String service : members) {
      String mode = original.path("services").path(service).path("network_mode").asString("");
      if (mode.matches("host|none|.*:.*")) {
        problems.add(
            places.of("services", service, "network_mode"),
            "`network_mode: %s` of `%s` leaves a copy no addresses of its own"
                .formatted(mode, service),
            "a network of the project");
      }
    }
  }

  /**
   * Notes at {@code place}, which wants to fill the disk of a node, if {@code plan} is a copy whose
   * nodes have no volume that their data could be in. Pulls missing images, which may declare some.
   *
   * @throws dev.ordeal.environment.EnvironmentFailed when no engine answers
   */
  public static void checkDisks(EnvironmentPlan plan, Position place, Problems problems) {
    plan.compose()
        .ifPresent(compose -> {
          try {
            JsonNode model =
                new AllowedProject(
                        new ComposeProject(compose.file(), compose.profiles(), compose.variables())
                            .read()
                            .root())
                    .model();
            new CopyRequirements(model, ComposePlaces.in(compose.file()), problems)
                .checkDisks(
                    compose.members().entrySet().stream()
                        .filter(member -> plan.nodes().contains(new NodeName(member.getKey())))
                        .map(member -> member.getValue().service())
                        .toList(),
                    place,
                    new CopyResources(ContainerEngine.connect(), compose, model));
          } catch (ComposeFailed e) {
            problems.add(place, compose.file() + ": " + e.getMessage(), "");
          }
        });
  }

  void checkDisks(List<String> nodes, Position place, Resources engine) {
    List<String> without = nodes.stream().filter(node -> !mayHaveDisk(node, engine)).toList();
    if (!without.isEmpty()) {
      problems.add(
          place,
          "no disk can be filled: the data of %s are in no volume"
              .formatted(String.join(", ", without)),
          "a volume for them in `" + places.of().file() + "`");
    }
  }

  /** Only the running server tells where its data are; without any volume they are in none. */
  private boolean mayHaveDisk(String service, Resources engine) {
    JsonNode definition = model.path("services").path(service);
    var images = new CopyImages(model, engine::hasImage);
    String image = images.of(service);
    if (!engine.hasImage(image) && (images.isBuilt(service) || engine.pull(service).isPresent())) {
      return true;
    }
    var volumes = new CopyVolumes(model);
    volumes.of(service, definition.path("volumes"), engine.declaredVolumes(image));
    return volumes.hasVolume(service);
  }

  void check(Resources engine) {
    for (String network : model.path("networks").propertyNames()) {
      if (hasFixedAddresses(model, network)) {
        checkSubnet(network, engine.networks());
      }
    }
    var images = new CopyImages(model, engine::hasImage);
    Set<String> seen = new HashSet<>();
    for (var service : model.path("services").properties()) {
      String name = service.getKey();
      String image = images.of(name);
      if (images.isBuilt(name) && !service.getValue().has("build")) {
        continue;
      }
      if (seen.add(image) && !engine.hasImage(image)) {
        if (!images.isBuilt(name)) {
          checkPull(engine, image, name);
        } else if (isPulledBeforeBuilding(service.getValue())
            && !engine.hasImage(CopyImages.inProject(model, name))) {
          // If this fails, the image is built.
          engine.pull(name);
        }
      }
    }
  }

  /** As Compose does. */
  private static boolean isPulledBeforeBuilding(JsonNode service) {
    return service.has("image") && !service.path("pull_policy").asString("").matches("never|build");
  }

  private void checkPull(Resources engine, String image, String service) {
    boolean never =
        model.path("services").path(service).path("pull_policy").asString("").equals("never");
    Optional<String> refusal =
        never ? Optional.of("`pull_policy: never`") : engine.pull(service).map(Object::toString);
    refusal.ifPresent(reason ->
        problems.add(
            places.of("services", service, "image"),
            "the engine has no image `%s` for `%s`, and cannot pull it: %s"
                .formatted(image, service, reason),
            "an image that it has or can pull, or `build`"));
  }

  private void checkSubnet(String network, Map<String, List<String>> taken) {
    JsonNode settings = model.path("networks").path(network);
    String subnet = subnet(model, network);
    Position place = places.of("networks", network, "ipam", "config");
    if (subnet.isEmpty()) {
      problems.add(
          place,
          "services have fixed addresses in the network `" + network + "`, which has no subnet",
          "`ipam: { config: [ { subnet: 172.28.0.0/24 } ] }`");
      return;
    }
    Ipv4Range range = Ipv4Range.parse(subnet);
    taken.forEach((holder, subnets) -> {
      if (subnets.stream().anyMatch(other -> Ipv4Range.parse(other).overlaps(range))) {
        boolean own = holder.equals(settings.path("name").asString(""));
        problems.add(
            place,
            "a copy needs the addresses of %s, which the network `%s` of this engine holds"
                .formatted(subnet, holder),
            own
                ? "`docker compose down` for the project itself, or another engine"
                : "another subnet, or another engine");
      }
    });
  }

  /** Whether the file fixes the address of a service in {@code network}. */
  static boolean hasFixedAddresses(JsonNode model, String network) {
    return model
        .path("services")
        .valueStream()
        .anyMatch(service -> !CopyAddresses.fixedAddress(service, network).isEmpty());
  }

  /** The first IPv4 subnet of {@code network}; empty if the file names none. */
  static String subnet(JsonNode model, String network) {
    return model
        .path("networks")
        .path(network)
        .path("ipam")
        .path("config")
        .valueStream()
        .map(range -> range.path("subnet").asString(""))
        .filter(subnet -> subnet.indexOf('.') > 0)
        .findFirst()
        .orElse("");
  }

  /** What an engine has. */
  interface Resources {
    boolean hasImage(String image);

    /** Pulls the image of {@code service}; why that failed, or empty. */
    Optional<String> pull(String service);

    /** The folders for which an image declares a volume; none if it is not there. */
    List<String> declaredVolumes(String image);

    /** The IPv4 subnets of each network, by its name. */
    Map<String, List<String>> networks();
  }
}
