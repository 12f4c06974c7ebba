package dev.ordeal.containers.zookeeper;

import dev.ordeal.containers.engine.MemberContainerPlan;
import dev.ordeal.containers.store.StoreLaunch;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StoreTimers;
import dev.ordeal.names.NodeName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Starts ZooKeeper, configured by the variables that its official image reads too. */
public record ZooKeeperLaunch(List<NodeName> members, StoreTimers.ZooKeeper timers)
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
                timers.minSessionTimeout().toMillis(), timers.maxSessionTimeout().toMillis()));
    // The official image changes from root to this user, which needs capabilities.
    return bare.withVariables(variables).withUser("zookeeper");
  }

  private String server(NodeName member) {
    List<Integer> peers = KIND.peerPorts();
    return "server.%s=%s:%s:%s;%s"
        .formatted(id(member), member, peers.getFirst(), peers.getLast(), KIND.clientPort());
  }

  private int id(NodeName member) {
    return members.indexOf(member) + 1;
  }
}
