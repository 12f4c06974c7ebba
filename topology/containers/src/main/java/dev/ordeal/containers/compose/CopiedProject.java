package dev.ordeal.containers.compose;

import dev.ordeal.containers.inspection.Inspector;
import dev.ordeal.environment.compose.Dependencies;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.names.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The compose project of a copy: what the allow-list leaves of the user's services, with the copy's
 * own networks, volumes and images. {@link HelperServices} are added.
 */
final class CopiedProject {
  static final String TOXIPROXY = "ordeal-toxiproxy";

  /** The helper that copies for {@link CopyInputs} what only the engine can read. */
  static final String INPUTS = "ordeal-inputs";

  /** The helper that holds the rules of {@link CopyFirewall} on the engine's host. */
  static final String FIREWALL = "ordeal-firewall";

  /** The label of containers that are not the user's services; its value is their purpose. */
  static final String HELPER = Inspector.HELPER;

  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  /** The names in these become aliases of the owner of the network namespace. */
  private static final List<String> NAMES = List.of("networks", "links");

  private final EnvironmentPlan plan;
  private final JsonNode original;
  private final Settings settings;
  private final CopyAddresses addresses;
  private final Dependencies dependencies;
  private final CopyVolumes volumes;
  private final CopyImages images;
  private final CopyNames names;
  private final HelperServices helpers;

  /**
   * @param id the name of the copy, the prefix of everything in it
   * @param labels of everything in it
   * @param image Toxiproxy's
   * @param inputsFolder the path of the volume of {@link CopyInputs} on the engine's machine
   */
  record Settings(
      String id,
      Map<String, String> labels,
      String image,
      String inputsFolder,
      CopyRequirements.Resources engine) {}

  /**
   * @param allowed what the allow-list leaves of the project
   */
  CopiedProject(
      EnvironmentPlan plan, JsonNode allowed, Settings settings, CopyAddresses addresses) {
    this.plan = plan;
    this.original = allowed;
    this.settings = settings;
    this.addresses = addresses;
    this.dependencies = new Dependencies(allowed);
    this.images = new CopyImages(original);
    this.volumes =
        new CopyVolumes(
            original,
            new CopyVolumes.Settings(
                settings.inputsFolder(),
                plan.diskMegabytes(),
                service -> settings.engine().declaredVolumes(images.of(service)),
                settings.engine()::hasVolume,
                ComposePlan.of(plan).project().folder()));
    this.names = new CopyNames(settings.id(), ComposePlan.of(plan), allowed);
    this.helpers = new HelperServices(allowed, settings, names, addresses, volumes);
  }

  CopyNames names() {
    return names;
  }

  CopyVolumes volumes() {
    return volumes;
  }

  /** Whether the start of a service has steps that are Compose's and not the engine's. */
  boolean needsComposeToStart(String service) {
    JsonNode definition = original.path("services").path(service);
    return Stream.of("post_start", "configs", "secrets")
        .anyMatch(key -> !definition.path(key).isEmpty());
  }

  /** {@code services} and the helpers that share their processes. */
  List<String> withHelpers(List<String> services) {
    return Stream.concat(
            services.stream(),
            plan.nodes().stream()
                .filter(node -> services.contains(addresses.member(node.value()).service()))
                .map(CopyNames::processes))
        .toList();
  }

  /** The services that have to run before those of the user. */
  List<String> foundation() {
    List<String> services = new ArrayList<>(List.of(TOXIPROXY, FIREWALL));
    names.connected().forEach(service -> services.add(names.network(service)));
    if (volumes.inputs().needsHelper()) {
      services.add(INPUTS);
    }
    return services;
  }

  /** The project as Compose reads it. */
  ObjectNode model() {
    ObjectNode root = JSON.objectNode().put("name", settings.id());
    ObjectNode services = root.putObject("services");
    for (var each : original.path("services").properties()) {
      services.set(each.getKey(), service(each.getKey(), (ObjectNode) each.getValue()));
    }
    names
        .connected()
        .forEach(service -> services.set(names.network(service), helpers.networkHelper(service)));
    if (volumes.inputs().needsHelper()) {
      services.set(INPUTS, helpers.inputsHelper());
    }
    for (NodeName node : plan.nodes()) {
      services.set(CopyNames.processes(node), helpers.processHelper(node));
    }
    services.set(TOXIPROXY, helpers.toxiproxy());
    services.set(FIREWALL, helpers.firewall());
    ObjectNode networks = root.putObject("networks");
    addresses
        .ofToxiproxy()
        .keySet()
        .forEach(
            network -> networks.set(network, external(CopyNetworks.name(settings.id(), network))));
    ObjectNode all = root.putObject("volumes");
    Stream.concat(volumes.names().stream(), Stream.of(CopyInputs.VOLUME))
        .forEach(volume -> all.set(volume, external(settings.id() + "-" + volume)));
    volumes
        .inputs()
        .usersVolumes()
        .forEach((volume, inFile) ->
            all.set(
                volume,
                external(original.path("volumes").path(inFile).path("name").asString(inFile))));
    for (String kind : List.of("configs", "secrets")) {
      if (original.has(kind)) {
        root.set(kind, original.path(kind).deepCopy());
      }
    }
    return root;
  }

  private static ObjectNode external(String name) {
    return JSON.objectNode().put("name", name).put("external", true);
  }

  private ObjectNode service(String name, ObjectNode definition) {
    ObjectNode copy = definition.deepCopy();
    copy.remove(NAMES);
    helpers.addOwn(copy, names.suffix(name));
    ConsulAddress.advertise(
        copy, definition.path("image").asString(""), addresses.ofService(name).values());
    images.assign(name, copy);
    copy.remove("volumes_from");
    // Compose would fail to create it with an optional one; StartOrder still waits for these.
    dependencies.of(name).stream()
        .filter(dependency -> !dependency.required())
        .forEach(dependency -> copy.withObjectProperty("depends_on").remove(dependency.service()));
    copy.putArray("volumes").addAll(volumes.of(name));
    if (definition.has("network_mode")) {
      joinOwner(name, copy);
    } else {
      copy.remove(HelperServices.OF_NETWORK);
      withoutNetworkSysctls(copy);
      copy.put("network_mode", "service:" + names.network(name));
    }
    return copy;
  }

  /** A service that shares another's network shares it with the other's helper. */
  private void joinOwner(String service, ObjectNode copy) {
    String other = dependencies.networkOf(service);
    if (names.connected().contains(other)) {
      copy.put("network_mode", "service:" + names.network(other));
    }
  }

  private static void withoutNetworkSysctls(ObjectNode copy) {
    if (copy.path("sysctls") instanceof ObjectNode sysctls) {
      sysctls.remove(
          sysctls.propertyNames().stream().filter(name -> name.startsWith("net.")).toList());
    }
  }
}
