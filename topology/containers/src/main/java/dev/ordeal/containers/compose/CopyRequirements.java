package dev.ordeal.containers.compose;

import dev.ordeal.containers.addresses.Ipv4Range;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.LocalAddressRanges;
import dev.ordeal.environment.compose.AllowedProject;
import dev.ordeal.environment.compose.ComposeFailed;
import dev.ordeal.environment.compose.ComposePlaces;
import dev.ordeal.environment.compose.Dependencies;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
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
        .map(EnvironmentPlan::kind)
        .filter(ComposePlan.class::isInstance)
        .map(ComposePlan.class::cast)
        .distinct()
        .forEach(compose -> check(compose, problems));
  }

  private static void check(ComposePlan compose, Problems problems) {
    ComposePlaces places = ComposePlaces.in(compose.project());
    try {
      JsonNode model = compose.project().read().root();
      check(ContainerEngine.connect(), compose, model, problems)
          .report(places)
          .forEach(problems::note);
    } catch (ComposeFailed e) {
      problems.add(places.of(e), String.valueOf(e.getMessage()), "");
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
    List<String> members = memberServices(compose);
    allowed.omitServicesOfMachine(members);
    var requirements =
        new CopyRequirements(allowed.model(), ComposePlaces.in(compose.project()), problems);
    requirements.checkMembers(members, original);
    var resources = new CopyResources(engine, compose, allowed.model());
    requirements
        .checkImages(resources, new Dependencies(allowed.model()).neededBy(members))
        .forEach((service, reason) -> allowed.omit(service, "image", reason));
    requirements.checkSubnets(resources);
    return allowed;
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
    var dependencies = new Dependencies(model);
    Map<String, String> byNamespace = new HashMap<>();
    // A member with a namespace of its own is not the one to blame.
    members.forEach(service -> byNamespace.put(service, service));
    for (String service : members) {
      String owner = dependencies.networkOf(service);
      boolean shared = !byNamespace.computeIfAbsent(owner, _ -> service).equals(service);
      String blamed = shared ? service : owner;
      String mode = original.path("services").path(blamed).path("network_mode").asString("");
      if (mode.matches("host|none|.*:.*")) {
        problems.add(
            places.of("services", blamed, "network_mode"),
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
    if (plan.kind() instanceof ComposePlan compose) {
      try {
        JsonNode model = new AllowedProject(compose.project().read().root()).model();
        new CopyRequirements(model, ComposePlaces.in(compose.project()), problems)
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
    }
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
    var images = new CopyImages(model);
    String image = images.of(service);
    if (!engine.hasImage(image) && (images.isBuilt(service) || engine.pull(service).isPresent())) {
      return true;
    }
    // Nothing is copied here, so no folder has to be read.
    var settings =
        new CopyVolumes.Settings(
            "", 0, each -> engine.declaredVolumes(images.of(each)), _ -> false, Path.of(""));
    return new CopyVolumes(model, settings).hasVolume(service);
  }

  void checkSubnets(Resources engine) {
    for (String network : model.path("networks").propertyNames()) {
      if (hasFixedAddresses(model, network)) {
        checkSubnet(network, engine.networks());
      }
    }
  }

  /**
   * Pulls missing images. One that stays missing is a problem if a service in {@code needed} runs
   * it.
   *
   * @return the other services that have no image, with the reason
   */
  Map<String, String> checkImages(Resources engine, Set<String> needed) {
    var images = new CopyImages(model);
    Map<String, Optional<String>> refusals = new HashMap<>();
    Set<String> reported = new HashSet<>();
    Map<String, String> without = new TreeMap<>();
    for (var service : model.path("services").properties()) {
      String name = service.getKey();
      String image = images.of(name);
      if (engine.hasImage(image)) {
        continue;
      }
      if (!images.isBuilt(name)) {
        Optional<String> refusal = refusals.computeIfAbsent(image, _ -> pull(engine, name));
        if (refusal.isPresent() && !needed.contains(name)) {
          without.put(
              name,
              "its image `%s` is missing and could not be pulled: %s"
                  .formatted(image, refusal.get()));
        } else if (refusal.isPresent() && reported.add(image)) {
          problems.add(
              places.of("services", name, "image"),
              "could not pull the missing image `%s` of service `%s`: %s"
                  .formatted(image, name, refusal.get()),
              "correct the name, load the image, or add `build`");
        }
      }
    }
    return without;
  }

  private Optional<String> pull(Resources engine, String service) {
    return model.path("services").path(service).path("pull_policy").asString("").equals("never")
        ? Optional.of("`pull_policy: never`")
        : engine.pull(service);
  }

  private void checkSubnet(String network, Map<String, List<String>> taken) {
    JsonNode settings = model.path("networks").path(network);
    String subnet = subnet(model, network);
    Position place = places.of("networks", network, "ipam", "config");
    if (subnet.isEmpty()) {
      problems.add(
          place,
          "services have fixed addresses in the network `" + network + "`, which has no subnet",
          "the copy keeps only the subnet of a bridge network; add one, such as `ipam: { config: ["
              + " { subnet: 172.28.0.0/24 } ] }`");
      return;
    }
    Ipv4Range range = Ipv4Range.parse(subnet);
    int before = problems.size();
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
    if (problems.size() == before && LocalAddressRanges.overlapping(range).isPresent()) {
      problems.add(
          place,
          "subnet %s, which the copy needs, overlaps a network of this machine".formatted(subnet),
          "choose another subnet, or use another container engine");
    }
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

    boolean hasVolume(String volume);

    /** Pulls the image of {@code service}; why that failed, or empty. */
    Optional<String> pull(String service);

    /** The folders for which an image declares a volume; none if it is not there. */
    List<String> declaredVolumes(String image);

    /** The IPv4 subnets of each network, by its name. */
    Map<String, List<String>> networks();
  }
}
