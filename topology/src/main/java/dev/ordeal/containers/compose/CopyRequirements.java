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
   * Reports what is missing for copies of {@code plans}, with its place in their compose files.
   * Adds notes on what the copies omit. Pulls missing images, but starts nothing. Other plans have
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
      JsonNode model = read(compose);
      check(ContainerEngine.connect(), compose, model, problems)
          .report(places)
          .forEach(problems::note);
    } catch (ComposeFailed e) {
      Position start = places.of();
      problems.add(new Position(start.file(), e.line(), 1), String.valueOf(e.getMessage()), "");
    }
  }

  /**
   * Reports why {@code compose} cannot be copied, and returns the part that a copy may use.
   *
   * @param original the project in Compose's normalized form
   */
  static AllowedProject check(
      ContainerEngine engine, ComposePlan compose, JsonNode original, Problems problems) {
    var allowed = new AllowedProject(original);
    var requirements =
        new CopyRequirements(allowed.model(), ComposePlaces.in(compose.file()), problems);
    requirements.checkMembers(memberServices(compose), original);
    requirements.check(new CopyResources(engine, compose, allowed.model()));
    return allowed;
  }

  /** The project in Compose's normalized form. */
  static JsonNode read(ComposePlan compose) throws ComposeFailed {
    return new ComposeProject(compose.file(), compose.profiles(), compose.variables())
        .read()
        .root();
  }

  /** The services of all nodes, store members and proxies. */
  static List<String> memberServices(ComposePlan compose) {
    return compose.members().values().stream().map(ComposePlan.Member::service).toList();
  }

  /** Members need addresses of their own, between which connections can be cut. */
  void checkMembers(List<String> members, JsonNode original) {
    List<String> missing =
        members.stream().filter(each -> !model.path("services").has(each)).toList();
    if (!missing.isEmpty()) {
      problems.add(
          places.of("services"),
          "the Compose project lacks services that the environment file names: "
              + String.join(", ", missing),
          "correct `compose.services` or `compose.profiles` in the environment file");
    }
    for (String service : members) {
      String mode = original.path("services").path(service).path("network_mode").asString("");
      if (mode.matches("host|none|.*:.*")) {
        problems.add(
            places.of("services", service, "network_mode"),
            "cannot copy a service with `network_mode: %s`: `%s` needs an address of its own"
                .formatted(mode, service),
            "connect the service to a network of the project instead");
      }
    }
  }

  /**
   * Reports a problem at {@code place}, a step that fills a disk, if {@code plan} is a copy whose
   * nodes have no volume for their data. Pulls missing images, which may declare some.
   *
   * @throws dev.ordeal.environment.EnvironmentFailed when no engine answers
   */
  public static void checkDisks(EnvironmentPlan plan, Position place, Problems problems) {
    plan.compose()
        .ifPresent(compose -> {
          try {
            JsonNode model = new AllowedProject(read(compose)).model();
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
          "cannot fill a disk: the data directory of %s is not on a volume"
              .formatted(String.join(", ", without)),
          "mount a volume for it in `" + places.of().file() + "`");
    }
  }

  /** Only the running server knows its data directory, so any volume counts. */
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
            "could not pull the missing image `%s` of service `%s`: %s"
                .formatted(image, service, reason),
            "correct the name, load the image, or add `build`"));
  }

  private void checkSubnet(String network, Map<String, List<String>> taken) {
    JsonNode settings = model.path("networks").path(network);
    String subnet = subnet(model, network);
    Position place = places.of("networks", network, "ipam", "config");
    if (subnet.isEmpty()) {
      problems.add(
          place,
          "services have fixed addresses in the network `" + network + "`, which has no subnet",
          "add one, such as `ipam: { config: [ { subnet: 172.28.0.0/24 } ] }`");
      return;
    }
    Ipv4Range range = Ipv4Range.parse(subnet);
    taken.forEach((holder, subnets) -> {
      if (subnets.stream().anyMatch(other -> Ipv4Range.parse(other).overlaps(range))) {
        boolean own = holder.equals(settings.path("name").asString(""));
        problems.add(
            place,
            "subnet %s, which the copy needs, is in use by network `%s`".formatted(subnet, holder),
            own
                ? "stop the project with `docker compose down`, or use another container engine"
                : "choose another subnet, or use another container engine");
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
