package dev.ordeal.containers.compose;

import dev.ordeal.names.NodeName;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Defines the services that Ordeal adds to a Compose copy. A helper owns the network namespace of
 * each service, which thereby outlives every restart, with its address, its firewall and the rules
 * that send connections through links. Another shares a node's process namespace, so that single
 * processes can be found and signalled whatever the image contains.
 *
 * @param original what the allow-list leaves of the project
 */
record HelperServices(
    JsonNode original,
    CopiedProject.Settings settings,
    CopyNames names,
    CopyAddresses addresses,
    CopyVolumes volumes) {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  /** The settings that belong to the owner of the network namespace. */
  static final List<String> OF_NETWORK =
      List.of("hostname", "domainname", "dns", "dns_opt", "dns_search", "extra_hosts");

  /**
   * For programs that act on every container of an engine, or on the labels of an image. autoheal
   * takes only this spelling.
   */
  private static final Map<String, String> OPT_OUTS =
      Map.of(
          "traefik.enable", "false",
          "autoheal", "False",
          "com.centurylinklabs.watchtower.enable", "false");

  /** Gives any service of the copy its container's name, its labels and its logging. */
  void addOwn(ObjectNode service, String suffix) {
    service.put("container_name", settings.id() + "-" + suffix);
    ObjectNode labels = service.withObjectProperty("labels");
    OPT_OUTS.forEach(labels::put);
    settings.labels().forEach(labels::put);
    // A process that writes to a full log would block until the engine has read it.
    ObjectNode logging = service.putObject("logging").put("driver", "json-file");
    logging
        .putObject("options")
        .put("mode", "non-blocking")
        .put("max-buffer-size", "8m")
        .put("max-size", "32m")
        .put("max-file", "2");
  }

  private ObjectNode helper(String suffix, String purpose) {
    ObjectNode service = JSON.objectNode().put("image", settings.image());
    service.put("pull_policy", "never");
    addOwn(service, suffix);
    service.withObjectProperty("labels").put(CopiedProject.HELPER, purpose);
    return service;
  }

  private static void sleepForever(ObjectNode service) {
    service.putArray("entrypoint").add("sleep").add("infinity");
    service.put("stop_grace_period", "0s");
  }

  ObjectNode inputsHelper() {
    ObjectNode helper = helper(CopiedProject.INPUTS, "inputs").put("network_mode", "none");
    sleepForever(helper);
    // Under SELinux it could otherwise read only what was relabelled for it.
    helper.putArray("security_opt").add("label=disable");
    helper.set("volumes", volumes.inputs().mounts());
    return helper;
  }

  ObjectNode firewall() {
    ObjectNode helper = helper(CopiedProject.FIREWALL, "network");
    sleepForever(helper);
    // An engine that remaps users refuses the host's network without the second setting.
    helper.put("network_mode", "host").put("userns_mode", "host");
    helper.putArray("cap_add").add("NET_ADMIN");
    return helper;
  }

  ObjectNode networkHelper(String service) {
    JsonNode definition = original.path("services").path(service);
    ObjectNode owner = helper(names.networkSuffix(service), "network");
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
    if (names
        .memberIn(service)
        .flatMap(each -> addresses.mayListenLocally(each.value()))
        .isPresent()) {
      owner.withObjectProperty("sysctls").put("net.ipv4.conf.all.route_localnet", "1");
    }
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

  ObjectNode processHelper(NodeName node) {
    String service = addresses.member(node.value()).service();
    ObjectNode helper = helper(node + "-processes", "processes");
    sleepForever(helper);
    helper.put("pid", "service:" + service);
    helper.put("network_mode", "none");
    return helper;
  }

  ObjectNode toxiproxy() {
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
