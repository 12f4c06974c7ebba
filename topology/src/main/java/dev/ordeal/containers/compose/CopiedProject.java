package dev.ordeal.containers.compose;

import dev.ordeal.containers.inspection.Inspector;
import dev.ordeal.environment.compose.Dependencies;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.names.NodeName;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The compose project of a copy: what the allow-list leaves of the user's services, with the copy's
 * own networks, volumes and images. A helper owns the network namespace of each service, which
 * thereby outlives every restart, with its address, its firewall and the rules that send
 * connections through links. Another shares a node's process namespace, so that single processes
 * can be found and signalled whatever the image contains.
 */
final class CopiedProject {
  static final String TOXIPROXY = "ordeal-toxiproxy";

  /** The helper that copies for {@link CopyInputs} what only the engine can read. */
  static final String INPUTS = "ordeal-inputs";

  /** The label of containers that are not the user's services; its value is their purpose. */
  static final String HELPER = Inspector.HELPER;

  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  /** The settings that belong to the owner of the network namespace. */
  private static final List<String> OF_NETWORK =
      List.of("hostname", "domainname", "dns", "dns_opt", "dns_search", "extra_hosts");

  /** The names in these become aliases of the owner of the network namespace. */
  private static final List<String> NAMES = List.of("networks", "links");

  /**
   * For programs that act on every container of an engine, or on the labels of an image. autoheal
   * takes only this spelling.
   */
  private static final Map<String, String> OPT_OUTS =
      Map.of(
          "traefik.enable", "false",
          "autoheal", "False",
          "com.centurylinklabs.watchtower.enable", "false");

  private final EnvironmentPlan plan;
  private final JsonNode original;
  private final Settings settings;
  private final CopyAddresses addresses;
  private final Dependencies dependencies;
  private final CopyVolumes volumes;
  private final CopyImages images;
  private final Map<String, NodeName> members = new TreeMap<>();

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
    this.images = new CopyImages(original, settings.engine()::hasImage);
    this.volumes =
        new CopyVolumes(
            original,
            new CopyVolumes.Settings(
                settings.inputsFolder(),
                plan.diskMegabytes(),
                service -> settings.engine().declaredVolumes(images.of(service)),
                settings.engine()::hasVolume,
                plan.compose().orElseThrow().project().folder()));
    plan.compose()
        .orElseThrow()
        .members()
        .forEach((name, member) -> members.put(member.service(), new NodeName(name)));
  }

  CopyVolumes volumes() {
    return volumes;
  }

  /** The name of a member's container. */
  static String container(String id, NodeName member) {
    return id + "-" + member;
  }

  /** The name of the container of one of the user's services. */
  String containerOf(String service) {
    return settings.id() + "-" + suffix(service);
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
                .map(CopiedProject::processes))
        .toList();
  }

  /** The member that runs in the network namespace of a service. */
  private Optional<NodeName> memberIn(String service) {
    return members.entrySet().stream()
        .filter(member -> dependencies.networkOf(member.getKey()).equals(service))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  /** The helper that owns the network namespace of a service. */
  private String network(String service) {
    return memberIn(service)
        .map(member -> "ordeal-network-" + member)
        .orElse("ordeal-side-network-" + service);
  }

  private String networkSuffix(String service) {
    return memberIn(service).map(member -> member + "-network").orElse("side-network-" + service);
  }

  /** The services with a network namespace of their own. */
  private List<String> connected() {
    return original.path("services").propertyNames().stream()
        .filter(service -> !original.path("services").path(service).has("network_mode"))
        .toList();
  }

  /** The names of the containers that own the network namespaces of the user's services. */
  List<String> networkOwners() {
    return connected().stream().map(this::networkOwner).toList();
  }

  /** The name of the container that owns the network namespace of a service. */
  String networkOwner(String service) {
    return settings.id() + "-" + networkSuffix(dependencies.networkOf(service));
  }

  /** The service that shares the process namespace of a node. */
  static String processes(NodeName node) {
    return "ordeal-processes-" + node;
  }

  /** The services that have to run before those of the user. */
  List<String> foundation() {
    List<String> services = new ArrayList<>(List.of(TOXIPROXY));
    connected().forEach(service -> services.add(network(service)));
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
    connected().forEach(service -> services.set(network(service), networkHelper(service)));
    if (volumes.inputs().needsHelper()) {
      services.set(INPUTS, inputsHelper());
    }
    for (NodeName node : plan.nodes()) {
      services.set(processes(node), processHelper(node));
    }
    services.set(TOXIPROXY, toxiproxy());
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
    addOwn(copy, suffix(name));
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
      copy.remove(OF_NETWORK);
      withoutNetworkSysctls(copy);
      copy.put("network_mode", "service:" + network(name));
    }
    return copy;
  }

  private String suffix(String service) {
    NodeName member = members.get(service);
    if (member != null) {
      return member.value();
    }
    boolean taken =
        service.equals("toxiproxy")
            || members.values().stream().anyMatch(each -> each.value().equals(service));
    return taken ? "side-" + service : service;
  }

  /** A service that shares another's network shares it with the other's helper. */
  private void joinOwner(String service, ObjectNode copy) {
    String other = dependencies.networkOf(service);
    if (connected().contains(other)) {
      copy.put("network_mode", "service:" + network(other));
    }
  }

  private void addOwn(ObjectNode service, String suffix) {
    service.put("container_name", settings.id() + "-" + suffix);
    ObjectNode labels = service.withObjectProperty("labels");
    OPT_OUTS.forEach(labels::put);
    settings.labels().forEach(labels::put);
    // A process that writes to a full log would block until the engine has read it.
    ObjectNode logging = service.putObject("logging").put("driver", "json-file");
    logging.putObject("options").put("mode", "non-blocking").put("max-buffer-size", "8m");
  }

  private ObjectNode helper(String suffix, String purpose) {
    ObjectNode service = JSON.objectNode().put("image", settings.image());
    service.put("pull_policy", "never");
    addOwn(service, suffix);
    service.withObjectProperty("labels").put(HELPER, purpose);
    return service;
  }

  private static void sleepForever(ObjectNode service) {
    service.putArray("entrypoint").add("sleep").add("infinity");
    service.put("stop_grace_period", "0s");
  }

  private ObjectNode inputsHelper() {
    ObjectNode helper = helper(INPUTS, "inputs").put("network_mode", "none");
    sleepForever(helper);
    // Under SELinux it could otherwise read only what was relabelled for it.
    helper.putArray("security_opt").add("label=disable");
    helper.set("volumes", volumes.inputs().mounts());
    return helper;
  }

  private ObjectNode networkHelper(String service) {
    JsonNode definition = original.path("services").path(service);
    ObjectNode owner = helper(networkSuffix(service), "network");
    sleepForever(owner);
    owner.putArray("cap_add").add("NET_ADMIN");
    for (String each : OF_NETWORK) {
      if (definition.has(each)) {
        owner.set(each, definition.path(each).deepCopy());
      }
    }
    definition.path("sysctls").properties().stream()
        .filter(setting -> setting.getKey().startsWith("net."))
        .forEach(setting ->
            owner.withObjectProperty("sysctls").set(setting.getKey(), setting.getValue()));
    ObjectNode networks = networks(addresses.ofService(service), aliases(service, definition));
    for (var network : definition.path("networks").properties()) {
      if (network.getValue().has("priority")) {
        networks
            .withObjectProperty(network.getKey())
            .set("priority", network.getValue().path("priority"));
      }
    }
    owner.set("networks", networks);
    nameGateways(owner, service);
    return owner;
  }

  /**
   * Ordeal's own connections come from the gateways. A server with {@code log_hostname}, or with
   * host names in {@code pg_hba.conf}, would wait for a reverse lookup that gets no answer.
   */
  private void nameGateways(ObjectNode owner, String service) {
    int number = 0;
    for (String network : addresses.ofService(service).keySet()) {
      String name = "ordeal-client-" + ++number;
      if (owner.path("extra_hosts") instanceof ObjectNode hosts) {
        hosts.put(name, addresses.gateway(network));
      } else {
        owner.withArrayProperty("extra_hosts").add(name + ":" + addresses.gateway(network));
      }
    }
  }

  private static void withoutNetworkSysctls(ObjectNode copy) {
    if (copy.path("sysctls") instanceof ObjectNode sysctls) {
      sysctls.remove(
          sysctls.propertyNames().stream().filter(name -> name.startsWith("net.")).toList());
    }
  }

  /** The names by which others may know a service: its own, its container's and its aliases. */
  private Map<String, Set<String>> aliases(String service, JsonNode definition) {
    Map<String, Set<String>> byNetwork = new TreeMap<>();
    for (String network : CopyAddresses.networksOf(definition)) {
      Set<String> names = new LinkedHashSet<>(List.of(service));
      String usual = original.path("name").asString("compose") + "-" + service + "-1";
      names.add(definition.path("container_name").asString(usual));
      definition
          .path("networks")
          .path(network)
          .path("aliases")
          .forEach(alias -> names.add(alias.asString()));
      names.addAll(linkNames(service));
      byNetwork.put(network, names);
    }
    return byNetwork;
  }

  /** The names that {@code links} of other services give it, {@code SERVICE:NAME}. */
  private List<String> linkNames(String service) {
    String prefix = service + ":";
    return original
        .path("services")
        .valueStream()
        .flatMap(other -> other.path("links").valueStream())
        .map(JsonNode::asString)
        .filter(link -> link.startsWith(prefix))
        .map(link -> link.substring(prefix.length()))
        .toList();
  }

  private static ObjectNode networks(
      SortedMap<String, String> places, Map<String, Set<String>> aliases) {
    ObjectNode networks = JSON.objectNode();
    places.forEach((network, address) -> {
      ObjectNode place = networks.putObject(network).put("ipv4_address", address);
      if (aliases.containsKey(network)) {
        ArrayNode names = place.putArray("aliases");
        aliases.getOrDefault(network, Set.of()).forEach(names::add);
      }
    });
    return networks;
  }

  private ObjectNode processHelper(NodeName node) {
    String service = addresses.member(node.value()).service();
    ObjectNode helper = helper(node + "-processes", "processes");
    sleepForever(helper);
    helper.put("pid", "service:" + service);
    helper.put("network_mode", "none");
    return helper;
  }

  private ObjectNode toxiproxy() {
    ObjectNode toxiproxy = helper("toxiproxy", "network");
    toxiproxy.putArray("cap_add").add("NET_ADMIN");
    // Links are told apart by port here, not by address, so no extra range is needed.
    toxiproxy.putObject("environment").put("ORDEAL_LINK_RANGE", "127.0.0.0/8");
    toxiproxy.set("networks", networks(addresses.ofToxiproxy(), Map.of()));
    ArrayNode mounts = toxiproxy.putArray("volumes");
    mounts.add(Mounts.unfilled(CopyInputs.VOLUME, "/" + CopyInputs.VOLUME));
    // A volume in memory is lost when no running container mounts it.
    volumes.names().forEach(volume -> mounts.add(Mounts.unfilled(volume, "/volumes/" + volume)));
    return toxiproxy;
  }
}
