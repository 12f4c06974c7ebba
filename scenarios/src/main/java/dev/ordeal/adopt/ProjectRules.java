package dev.ordeal.adopt;

import dev.ordeal.environment.compose.ComposePlaces;
import dev.ordeal.yaml.Problems;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Refuses projects of which no copy can be judged. */
record ProjectRules(JsonNode model, ComposePlaces places, Problems problems) {
  private static final List<String> NETWORKS_OF_THE_MACHINE =
      List.of("macvlan", "ipvlan", "host", "overlay");

  /** Notes every reason against a copy of the project. */
  void check(List<ComposeService> services, Members members) {
    checkNodes(services, members);
    if (members.proxies().isEmpty()) {
      problems.add(
          places.of("services"),
          "no proxy service found, so clients cannot reach the primary",
          "add a service with HAProxy or Pgpool-II in front of the nodes");
    }
    members.judged().forEach(this::checkNetwork);
    members.judged().forEach(this::checkReplicas);
  }

  private void checkNodes(List<ComposeService> services, Members members) {
    if (members.nodes().size() == 1) {
      ComposeService only = members.nodes().getFirst();
      problems.add(
          places.of("services", only.name()),
          "`" + only.name() + "` is the only PostgreSQL node, so no failover is possible",
          "add a replica");
    }
    if (!members.nodes().isEmpty()) {
      return;
    }
    List<ComposeService> plain =
        services.stream()
            .filter(service -> ServiceKind.of(service) == ServiceKind.PLAIN_SERVER)
            .toList();
    if (plain.isEmpty()) {
      problems.add(
          places.of("services"),
          "no service runs PostgreSQL under Patroni, Spilo, repmgr, pg_auto_failover or Stolon",
          "use `--profile` if the nodes belong to a Compose profile");
    } else {
      problems.add(
          places.of("services", plain.getFirst().name()),
          "PostgreSQL runs without a high-availability agent, so no failover is possible: "
              + plain.stream().map(ComposeService::name).collect(Collectors.joining(", ")),
          "run the nodes under Patroni, repmgr or pg_auto_failover");
    }
  }

  private void checkNetwork(ComposeService service) {
    String mode = service.json().path("network_mode").asString("");
    if (!mode.isEmpty() && !mode.equals("bridge")) {
      problems.add(
          places.of("services", service.name(), "network_mode"),
          "`network_mode: %s` of `%s` is not supported: Ordeal's copy of the project needs its own addresses"
              .formatted(mode, service.name()),
          "attach the service to a network of the project");
      return;
    }
    service
        .json()
        .path("networks")
        .properties()
        .forEach(used -> checkAddress(service, used.getKey(), used.getValue()));
  }

  private void checkAddress(ComposeService service, String name, JsonNode used) {
    if (used.path("ipv4_address").asString("").isEmpty()) {
      return;
    }
    JsonNode network = model.path("networks").path(name);
    boolean external = network.path("external").asBoolean(false);
    if (external || NETWORKS_OF_THE_MACHINE.contains(network.path("driver").asString(""))) {
      problems.add(
          places.of("services", service.name(), "networks", name, "ipv4_address"),
          "cannot use the address %s in Ordeal's copy of the project: the network `%s` is %s"
              .formatted(
                  used.path("ipv4_address").asString(),
                  name,
                  external ? "external" : "a host network"),
          "use a network of the project with its own subnet");
    }
  }

  private void checkReplicas(ComposeService service) {
    int replicas =
        Math.max(
            service.json().path("scale").asInt(1),
            service.json().path("deploy").path("replicas").asInt(1));
    if (replicas > 1) {
      problems.add(
          places.of("services", service.name()),
          "`%s` is scaled to %d containers, which faults cannot target separately"
              .formatted(service.name(), replicas),
          "define one service for each container");
    }
  }
}
