package dev.ordeal.live.existing;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.configuration.PatroniModes;
import dev.ordeal.environment.plan.DatabaseUrl;
import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.environment.plan.MemberNames;
import dev.ordeal.live.network.Endpoint;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What is known about a cluster that already runs, as the text of an environment file.
 *
 * @param identity the lines with its name and system identifier
 * @param settings the lines with {@code agent} and {@code replication}
 * @param notes for the user, such as timings that differ from the configured ones
 */
public record ClusterDescription(
    SortedMap<String, MemberEndpoints> members,
    String identity,
    String settings,
    List<String> notes) {
  private static final String ADVERTISED = "the cluster advertises";

  /** Of servers at {@code host:port}, under any agent or none. */
  public static ClusterDescription ofServers(List<String> addresses) {
    SortedMap<String, MemberEndpoints> members = new TreeMap<>();
    addresses.forEach(address ->
        members.put("node" + (members.size() + 1), new MemberEndpoints(address, Optional.empty())));
    return new ClusterDescription(members, "", "agent: { kind: other }\n", List.of());
  }

  /**
   * @throws UnsupportedProject if Patroni does not answer, or a member has no address
   */
  public static ClusterDescription of(PatroniApi api) {
    JsonNode status = api.get("/patroni", "patroni");
    SortedMap<String, MemberEndpoints> members = members(api);
    String identity =
        "  cluster: "
            + quoted(status.at("/patroni/scope").asString(""))
            + "\n"
            + status
                .optional("database_system_identifier")
                .map(id -> "  system-identifier: " + quoted(id.asString("")) + "\n")
                .orElse("");
    var agents = RunningAgents.of(api, members);
    return new ClusterDescription(
        members,
        identity,
        replication(api.get("/config", "")) + agents.line() + "\n",
        agents.notes());
  }

  static SortedMap<String, MemberEndpoints> members(PatroniApi api) {
    List<JsonNode> listed = api.get("/cluster", "members").path("members").valueStream().toList();
    var names =
        MemberNames.ofServices(
            listed.stream().map(member -> member.path("name").asString("")).toList());
    SortedMap<String, MemberEndpoints> members = new TreeMap<>();
    for (JsonNode member : listed) {
      String name = String.valueOf(names.get(member.path("name").asString("")));
      if (!member.has("host") || !member.has("api_url")) {
        throw new UnsupportedProject(
            "the member " + name + " has no address; try again when it runs");
      }
      members.put(
          name,
          new MemberEndpoints(
              new Endpoint(
                      member.path("host").asString(),
                      member.path("port").asInt(ServicePorts.POSTGRESQL))
                  .toString(),
              Optional.of(new PatroniApi(member.path("api_url").asString()).url())));
    }
    return members;
  }

  /** The key {@code replication} for a dynamic configuration. */
  public static String replication(JsonNode dynamic) {
    return "replication: { mode: %s%s }\n"
        .formatted(mode(dynamic), standbys(dynamic) == 0 ? "" : ", standbys: " + standbys(dynamic));
  }

  private static String mode(JsonNode dynamic) {
    return PatroniModes.replication(
        dynamic.path("synchronous_mode").asString("off").toLowerCase(Locale.ROOT),
        PatroniModes.isTrue(dynamic.path("synchronous_mode_strict").asString("off")));
  }

  /** How many synchronous ones a dynamic configuration asks for. */
  public static int standbys(JsonNode dynamic) {
    return mode(dynamic).equals(PatroniModes.ASYNCHRONOUS)
        ? 0
        : Math.max(1, dynamic.path("synchronous_node_count").asInt(1));
  }

  /** Why no drill can reach the members from this machine; empty if their names resolve. */
  public Optional<String> warningForDrills() {
    return UnresolvedNames.of(members)
        .map(names -> names.cause(ADVERTISED) + "; before a drill, " + names.remedy());
  }

  /**
   * For the members that Patroni lists. An observation can do without their REST APIs.
   *
   * @throws UnsupportedProject if the host name of a server does not resolve
   */
  public ClusterDescription requireResolvedServers() {
    SortedMap<String, MemberEndpoints> servers = new TreeMap<>(members);
    servers.replaceAll((_, member) -> new MemberEndpoints(member.postgresql(), Optional.empty()));
    UnresolvedNames.of(servers)
        .ifPresent(names -> {
          throw new UnsupportedProject(
              names.cause(ADVERTISED)
                  + "; instead of --patroni, use --node HOST:PORT,HOST:PORT with an address of each"
                  + " server that this machine can reach");
        });
    return this;
  }

  /** Without a name, so that it cannot be drilled. */
  public String forObservation(DatabaseUrl writes) {
    return "existing:\n" + route(writes.toString()) + settings;
  }

  /** With every fault switched off. Without a URL, clients get the list of the nodes. */
  public String forDrills(Optional<String> writes) {
    String all =
        members.values().stream()
            .map(MemberEndpoints::postgresql)
            .collect(Collectors.joining(",", "postgresql://", "?target_session_attrs=read-write"));
    return "existing:\n"
        + identity
        + route(writes.orElse(all))
        + "  # For power-off and isolate, name each member of the store:\n"
        + "  # store-health: [http://db1:2379/health, http://db2:2379/health,"
        + " http://db3:2379/health]\n"
        + "  ssh: [ssh]\n"
        + "  unit: patroni\n"
        + "  deadline: 5m\n"
        + "  # To allow a fault, write `systemd` or `{ run: ..., undo: ... }`; for the switchover,"
        + " `on`.\n"
        + "  faults:\n"
        + DrillFault.ON_HOSTS.stream()
            .map(fault -> "    %s: off # %s\n".formatted(fault.word(), fault.risk()))
            .collect(Collectors.joining())
        + settings;
  }

  private String route(String writes) {
    var text =
        new StringBuilder(
            "  writes: " + quoted(writes) + "\n" + (members.isEmpty() ? "" : "  members:\n"));
    members.forEach((name, member) ->
        text.append(
            "    %s: { postgresql: %s%s }\n"
                .formatted(
                    name,
                    quoted(member.postgresql()),
                    member.restApi().map(url -> ", rest-api: " + quoted(url)).orElse(""))));
    return text.toString();
  }

  private static String quoted(String text) {
    return JsonMapper.shared().writeValueAsString(text);
  }
}
