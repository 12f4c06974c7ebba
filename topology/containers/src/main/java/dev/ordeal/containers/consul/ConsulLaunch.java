package dev.ordeal.containers.consul;

import dev.ordeal.containers.engine.MemberContainerPlan;
import dev.ordeal.containers.store.DerivedImage;
import dev.ordeal.containers.store.StoreLaunch;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StoreTimers;
import dev.ordeal.live.security.Secrets;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * Starts Consul: a server in each member, and a client agent in each node. Each binds a loopback
 * address, so that all its traffic has to pass the relay ({@code docker/consul/relay.c}) and the
 * links.
 *
 * @param image the image with Consul, from which those of the containers are derived
 */
public record ConsulLaunch(
    List<NodeName> members,
    List<NodeName> nodes,
    StoreTimers.Consul timers,
    String image,
    Optional<Secrets> secrets)
    implements StoreLaunch {
  private static final String FILE = "/etc/ordeal/consul.json";
  private static final int DISABLED = -1;

  /** Of a client agent, on the loopback interface of its node. */
  private static final int LOCAL_TLS_PORT = 8501;

  /** Consul counts connections by source address, which the relay makes the same for all. */
  private static final int MOST_CONNECTIONS = 2000;

  @Override
  public MemberContainerPlan member(MemberContainerPlan bare) {
    Map<String, Object> configuration = common(bare.name());
    configuration.put("server", true);
    configuration.put("bootstrap_expect", members.size());
    configuration.put("client_addr", "0.0.0.0");
    // The relay needs plain HTTP.
    secrets.ifPresent(
        _ -> configuration.put("addresses", Map.of("http", "127.0.0.1", "https", bare.address())));
    configuration.put("session_ttl_min", text(timers.sessionTtlMin()));
    // A failed server keeps its vote, as with the other stores.
    configuration.put("autopilot", Map.of("cleanup_dead_servers", false));
    configuration.put(
        "telemetry", Map.of("prometheus_retention_time", "24h", "disable_hostname", true));
    return withRelay(bare, memberImage(), configuration);
  }

  @Override
  public MemberContainerPlan node(MemberContainerPlan node) {
    return withRelay(node, nodeImage(node.image()), common(node.name()));
  }

  @Override
  public List<DerivedImage> derivedImages(Collection<String> nodeImages) {
    return Stream.concat(Stream.of(memberImage()), nodeImages.stream().map(this::nodeImage))
        .toList();
  }

  private DerivedImage memberImage() {
    return new DerivedImage("docker/store-image", "consul-member", List.of(image));
  }

  private DerivedImage nodeImage(String node) {
    return new DerivedImage("docker/store-image", "consul-node", List.of(image, node));
  }

  private MemberContainerPlan withRelay(
      MemberContainerPlan plan, DerivedImage derived, Map<String, Object> configuration) {
    return plan.withImage(derived.name())
        .withVariables(
            Map.of(
                "ORDEAL_CONSUL_AGENTS",
                agents().stream().map(NodeName::value).collect(Collectors.joining(" ")),
                "ORDEAL_CONSUL_NUMBER",
                Integer.toString(number(plan.name())),
                "ORDEAL_CONSUL_TOKEN",
                secrets.map(Secrets::agentToken).orElse("")))
        .withFile(FILE, JsonMapper.shared().writeValueAsString(configuration));
  }

  private Map<String, Object> common(NodeName agent) {
    Map<String, Object> configuration = new LinkedHashMap<>();
    configuration.put("node_name", agent.value());
    // The servers refuse a known name with a new ID, as a node would have after its reset.
    configuration.put("node_id", new UUID(0, number(agent)).toString());
    configuration.put("bind_addr", address(agent));
    Map<String, Integer> ports = new TreeMap<>(Map.of("dns", DISABLED, "serf_wan", DISABLED));
    configuration.put("ports", ports);
    secrets.ifPresent(each -> {
      boolean isServer = members.contains(agent);
      ports.put("https", isServer ? StoreKind.CONSUL.clientPort() : LOCAL_TLS_PORT);
      configuration.putAll(security(each, isServer));
    });
    configuration.put(
        "retry_join",
        members.stream().filter(member -> !member.equals(agent)).map(this::address).toList());
    configuration.put("retry_interval", "100ms");
    configuration.put(
        "performance",
        Map.of(
            "raft_multiplier", timers.raftMultiplier(),
            "rpc_hold_timeout", text(timers.rpcHoldTimeout())));
    configuration.put(
        "gossip_lan",
        Map.of(
            "probe_interval", text(timers.probeInterval()),
            "probe_timeout", text(timers.probeInterval().dividedBy(2))));
    configuration.put(
        "limits",
        Map.of(
            "http_max_conns_per_client", MOST_CONNECTIONS,
            "rpc_max_conns_per_client", MOST_CONNECTIONS));
    configuration.put("disable_update_check", true);
    configuration.put("log_level", "warn");
    return configuration;
  }

  private static Map<String, Object> security(Secrets secrets, boolean isServer) {
    String token = (isServer ? secrets.administrator() : secrets.cluster()).login().password();
    Map<String, String> tokens =
        new TreeMap<>(Map.of("agent", token, "agent_master", secrets.agentToken()));
    if (isServer) {
      tokens.put("master", token);
    }
    return Map.of(
        "ca_file",
        Secrets.AUTHORITY_FILE,
        "cert_file",
        Secrets.MEMBER_FILE,
        "key_file",
        Secrets.MEMBER_FILE,
        "verify_outgoing",
        true,
        "verify_server_hostname",
        true,
        "verify_incoming_rpc",
        true,
        "verify_incoming_https",
        secrets.settings().clientCertificates(),
        "encrypt",
        secrets.gossipKey(),
        "acl",
        Map.of("enabled", true, "default_policy", "deny", "tokens", tokens));
  }

  @Override
  public Map<String, Object> agentLogin(Secrets secrets) {
    return Map.of(
        "host",
        "127.0.0.1:" + LOCAL_TLS_PORT,
        "scheme",
        "https",
        "verify",
        true,
        "token",
        secrets.cluster().login().password());
  }

  private List<NodeName> agents() {
    return Stream.concat(members.stream(), nodes.stream()).toList();
  }

  private int number(NodeName agent) {
    return agents().indexOf(agent) + 1;
  }

  private String address(NodeName agent) {
    return "127.0.1." + number(agent);
  }

  private static String text(Duration time) {
    return time.toMillis() + "ms";
  }
}
