package dev.ordeal.containers.zookeeper;

import dev.ordeal.containers.engine.MemberContainerPlan;
import dev.ordeal.containers.store.StoreLaunch;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StoreTimers;
import dev.ordeal.live.security.Secrets;
import dev.ordeal.live.security.StoreAccount;
import dev.ordeal.names.NodeName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Starts ZooKeeper, configured by the variables that its official image reads too. */
public record ZooKeeperLaunch(
    List<NodeName> members, StoreTimers.ZooKeeper timers, Optional<Secrets> secrets)
    implements StoreLaunch {
  private static final StoreKind KIND = StoreKind.ZOOKEEPER;

  @Override
  public MemberContainerPlan member(MemberContainerPlan bare) {
    Map<String, String> variables = new LinkedHashMap<>();
    variables.put("ZOO_MY_ID", Integer.toString(id(bare.name())));
    variables.put(
        "ZOO_SERVERS", members.stream().map(this::server).collect(Collectors.joining(" ")));
    variables.put("ZOO_TICK_TIME", Long.toString(timers.tickTime().toMillis()));
    variables.put("ZOO_INIT_LIMIT", Integer.toString(timers.initLimit()));
    variables.put("ZOO_SYNC_LIMIT", Integer.toString(timers.syncLimit()));
    // All agents connect from Toxiproxy's address.
    variables.put("ZOO_MAX_CLIENT_CNXNS", "0");
    variables.put("ZOO_STANDALONE_ENABLED", "false");
    variables.put("ZOO_ADMINSERVER_ENABLED", "false");
    variables.put("ZOO_4LW_COMMANDS_WHITELIST", "*");
    variables.put(
        "ZOO_CFG_EXTRA",
        "minSessionTimeout=%s maxSessionTimeout=%s"
                .formatted(
                    timers.minSessionTimeout().toMillis(), timers.maxSessionTimeout().toMillis())
            + secrets.map(ZooKeeperLaunch::tlsSettings).orElse(""));
    secrets.ifPresent(each ->
        variables.put(
            "JVMFLAGS",
            "-Dzookeeper.X509AuthenticationProvider.superUser=" + each.administrator().subject()));
    // The official image changes from root to this user, which needs capabilities.
    return bare.withVariables(variables).withUser("zookeeper");
  }

  /** Host names are not verified: every peer connects from Toxiproxy's address. */
  private static String tlsSettings(Secrets secrets) {
    String ofEachSide =
        " %1$s.keyStore.location=%2$s %1$s.trustStore.location=%3$s"
            + " %1$s.hostnameVerification=false";
    return " secureClientPort=%d sslQuorum=true ssl.clientAuth=%s"
            .formatted(KIND.clientPort(), secrets.settings().clientCertificates() ? "need" : "want")
        + " serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory"
        + " client.certReload=true sslQuorumReloadCertFiles=true"
        + ofEachSide.formatted("ssl", Secrets.MEMBER_FILE, Secrets.AUTHORITY_FILE)
        + ofEachSide.formatted("ssl.quorum", Secrets.MEMBER_FILE, Secrets.AUTHORITY_FILE);
  }

  @Override
  public Map<String, Object> agentLogin(Secrets secrets) {
    StoreAccount account = secrets.cluster();
    return account.isUnlimited()
        ? Map.of("use_ssl", true)
        : Map.of("use_ssl", true, "set_acls", Map.of(account.subject(), List.of("ALL")));
  }

  /** With TLS, no port takes clients without it. */
  private String server(NodeName member) {
    List<Integer> peers = KIND.peerPorts();
    return "server.%s=%s:%s:%s".formatted(id(member), member, peers.getFirst(), peers.getLast())
        + (secrets.isEmpty() ? ";" + KIND.clientPort() : "");
  }

  private int id(NodeName member) {
    return members.indexOf(member) + 1;
  }
}
