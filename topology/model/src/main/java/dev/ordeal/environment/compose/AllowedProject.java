package dev.ordeal.environment.compose;

import dev.ordeal.environment.compose.AllowRule.Place;
import dev.ordeal.yaml.Position;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The part of a compose project that {@link AllowList} permits, and a report on the rest. */
public final class AllowedProject {
  private final List<Omission> omissions = new ArrayList<>();
  private final SortedMap<String, Omission> omittedServices = new TreeMap<>();
  private final JsonNode original;
  private final JsonNode model;

  /**
   * @param original the model that Compose resolved from the file
   */
  public AllowedProject(JsonNode original) {
    this.original = original;
    var top = new Place(List.of(), omissions);
    JsonNode containers = withoutProviders(original, top);
    FolderVolumes.replaceByMounts(containers);
    model = AllowList.PROJECT.apply(containers, top).orElseThrow();
    for (var entry : model.path("services").properties()) {
      if (entry.getValue() instanceof ObjectNode service) {
        Place place = top.below("services").below(entry.getKey());
        MountSources.restrict(service, model, place);
        if (relabels(containers.path("services").path(entry.getKey()))) {
          service.withArrayProperty("security_opt").add("label=disable");
        }
      }
    }
    for (var network : model.path("networks").properties()) {
      String driver =
          original.path("networks").path(network.getKey()).path("driver").asString("bridge");
      if (!driver.equals("bridge") && network.getValue() instanceof ObjectNode settings) {
        // The subnet of a macvlan or ipvlan network is a real one.
        settings.remove("ipam");
      }
    }
    Replicas.expand(model);
  }

  /**
   * Omits the services that serve this machine, such as its monitoring, unless a member needs them.
   *
   * @param members their services. If none are known yet, those stay that could work as members.
   */
  public void omitServicesOfMachine(Collection<String> members) {
    Set<String> needed = new Dependencies(model).neededBy(members);
    for (var service : original.path("services").properties()) {
      OmittedServices.needOfMachine(service.getValue())
          .filter(need -> !needed.contains(service.getKey()))
          .filter(need -> !members.isEmpty() || !need.mayWork())
          .ifPresent(need -> omit(service.getKey(), need.key(), "it uses " + need.description()));
    }
  }

  /**
   * Takes a service out of the model, with those that use its namespaces or volumes.
   *
   * @param key the setting of the service that is the reason
   */
  public void omit(String service, String key, String reason) {
    if (!model.path("services").has(service)) {
      return;
    }
    OmittedServices.remove(model, service);
    omissions.removeIf(
        each -> each.kindOfOwner().equals("service") && each.owner().equals(service));
    omittedServices.put(service, new Omission(List.of("services", service, key), "", reason));
    var dependencies = new Dependencies(model);
    for (String other : List.copyOf(model.path("services").propertyNames())) {
      if (dependencies.sharedBy(other).contains(service)) {
        omit(other, "", "it uses a namespace or the volumes of service " + service);
      }
    }
  }

  /** The reason for each service that was omitted. */
  public SortedMap<String, String> omitted() {
    SortedMap<String, String> reasons = new TreeMap<>();
    omittedServices.forEach((service, omission) -> reasons.put(service, omission.reason()));
    return reasons;
  }

  /** A line for each service that was omitted, with its place. */
  public List<String> omittedServices(ComposePlaces places) {
    return omittedServices.values().stream()
        .map(each ->
            "%s: service %s is not copied: %s"
                .formatted(place(each, places), each.owner(), each.reason()))
        .toList();
  }

  /**
   * A service with a provider is not a container: Compose runs a program on this machine for it.
   */
  private static JsonNode withoutProviders(JsonNode original, Place top) {
    JsonNode model = original.deepCopy();
    for (var entry : original.path("services").properties()) {
      String name = entry.getKey();
      if (entry.getValue().hasNonNull("provider")) {
        top.below("services")
            .below(name)
            .below("provider")
            .omit("", "it runs a program on this machine; the whole service is omitted");
        OmittedServices.remove(model, name);
      }
    }
    return model;
  }

  /** A private label would lock the user's own containers out of their files. */
  private static boolean relabels(JsonNode service) {
    return service.path("volumes").valueStream().anyMatch(each -> each.path("bind").has("selinux"));
  }

  /** In the form of Compose's model. */
  public JsonNode model() {
    return model;
  }

  /**
   * A line for each service that the copy lacks, and for each setting with the services that have
   * it and the first of its places.
   */
  public List<String> report(ComposePlaces places) {
    Map<List<String>, List<Omission>> alike = new LinkedHashMap<>();
    for (Omission each : omissions) {
      alike
          .computeIfAbsent(
              List.of(each.kindOfOwner(), each.setting(), each.reason()), _ -> new ArrayList<>())
          .add(each);
    }
    return Stream.concat(
            omittedServices(places).stream(),
            alike.values().stream().map(group -> line(group, places)))
        .toList();
  }

  private static Position place(Omission omission, ComposePlaces places) {
    return places.of(omission.keys().toArray(String[]::new));
  }

  private static String line(List<Omission> group, ComposePlaces places) {
    // Compose's model has the services in alphabetical order, not in that of the file.
    List<Omission> inOrder =
        group.stream().sorted(Comparator.comparing(each -> place(each, places))).toList();
    Omission first = inOrder.getFirst();
    List<String> owners = inOrder.stream().map(Omission::owner).distinct().toList();
    String whose =
        first.owner().isEmpty()
            ? ""
            : owners.stream()
                .collect(
                    Collectors.joining(
                        ", ", " of " + first.kindOfOwner() + (owners.size() > 1 ? "s " : " "), ""));
    return "%s: `%s`%s is not copied: %s"
        .formatted(place(first, places), first.setting(), whose, first.reason());
  }
}
