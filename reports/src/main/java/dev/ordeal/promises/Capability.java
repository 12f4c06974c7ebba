package dev.ordeal.promises;

/** Something that an environment may offer, and that a step, promise or command may need. */
public enum Capability {
  SERVERS("PostgreSQL servers"),
  STORAGE("the servers' disks"),
  WRITE_ROUTE("a route for writes"),
  READ_ROUTE("a route for reads, if there are any"),
  PROCESS_CONTROL("control of power and processes"),
  NETWORK_CONTROL("control of the network"),
  DISK_SPACE("disks of limited size"),
  BLOCK_STORAGE("block storage", "set `storage: block` in the environment"),
  DATA("a database with `data`", "set `data: { size: 100MB }` in the environment"),
  OWN_CONTAINERS("containers that Ordeal configures"),
  STORE_DATA("the files of the store"),
  REAL_PROGRAMS("real programs"),
  SIMULATION("the simulation", "use --world simulated"),
  COMPOSE_PROJECT("a Compose environment", "use `image`, or an environment with `compose`"),
  RUNNING_CLUSTER("a cluster that already runs"),
  KUBERNETES(
      "a cluster on Kubernetes",
      "write its environment with `ordeal adopt kubernetes:NAMESPACE/NAME`"),
  SPARE_CONNECTIONS("servers that have no other users"),
  INSTRUMENTED_MEMBERS("members with Ordeal's tools for clocks, disks and data"),
  MANAGED_SETTINGS("settings that Ordeal writes"),
  NO_LOCAL_OVERRIDE(
      "nodes whose local configuration does not override it", "use `configure-agent`"),
  KNOWN_NAMES("agents and standbys that are named after their nodes"),
  KNOWN_CONNECTIONS("a complete list of the connections between members"),
  FULL_ACCESS("members that accept all of Ordeal's logins and probes"),
  RECYCLING("a new cluster in running containers"),
  BOTH_AGENTS("nodes on which both agents are installed"),
  REPLICA("a replica", "use an environment with several nodes"),
  TWO_REPLICAS("two replicas", "use an environment with at least three nodes"),
  FAST_FAILOVER("`fast_failover`", "use an environment such as three-nodes-fast-failover"),
  SYNCHRONOUS_MODE("synchronous replication", "use an environment such as three-nodes-synchronous"),
  STRICT_MODE("strict synchronous replication", "use an environment with `mode: strict`"),
  QUORUM_MODE("quorum replication", "use an environment with `mode: quorum`"),
  FAILSAFE_MODE("`failsafe_mode`", "use an environment that has it in `agent.configuration`"),
  ARCHIVE("a WAL archive", "set `archive: on` in the environment"),
  BACKUPS(
      "backups that Ordeal takes", "set `archive: on` or `archive: pgbackrest` in the environment"),
  RESTORE(
      "a way to restore a backup",
      "set `archive: on` in the environment, or `existing.restore` for a running cluster"),
  ALERTS("a Prometheus"),
  ROLLING_RESTART("Patroni's REST API, or Kubernetes", "use an environment that has one of them"),
  REST_API("Patroni's REST API", "use an environment whose agents have it"),
  SWITCHOVER("Patroni's REST API, or repmgr", "use an environment that has one of them"),
  REFERENCE_AGENT("the reference agent", "use an environment with that agent"),
  PATRONI("Patroni", "use an environment with that agent"),
  STORE("a store", "use an environment with store members"),
  NO_OUTSIDE_STORE("the members of the agents' store", "list them in `store.members`"),
  REPLICATED_STORE("several store members", "use an environment with more members"),
  FIVE_STORE_MEMBERS("5 store members", "use an environment with more members"),
  STORE_KEYS("the prefix of the agents' keys", "set `compose.keys` in the environment"),
  SECURITY("certificates and accounts", "set `security: on` in an environment without `compose`"),
  ACCESS_CONTROL("access control", "set `security: on`, without `access-control: off`"),
  PROXY("a proxy", "use an environment without `route: direct`"),
  OWN_PROXY("an HAProxy that Ordeal starts", "use an environment without `compose` and `route`"),
  SEVERAL_PROXIES("several proxies", "set `proxy: { count: 2 }` in the environment"),
  DIRECT_ROUTE("a route without a proxy", "set `route: direct` in the environment"),
  POOLER("a pooler", "set `pooler: on` in the environment"),
  NODE_POOLERS(
      "a pooler on each node",
      "set `pooler: on` in the environment; a pooler in front is the member `pooler`"),
  VIRTUAL_ADDRESS("a virtual address", "set `virtual-address` in the environment"),
  CONSUL_AGENTS("Consul's client agents", "set `store: { kind: consul }` in the environment"),
  NAMED_PEERS("members that find each other by name", "use another store than Consul"),
  PROXY_PROTOCOL("`proxy-protocol`", "set `proxy: { proxy-protocol: on }` in the environment"),
  READ_PORT("a read port", "set `ports: { reads: ... }` in the environment if the proxy has one"),
  ROUTED_READS("a proxy that routes the reads", "choose another scenario or environment"),
  BALANCED_READS("reads that are balanced over replicas only", "set `proxy.balance` if they are"),
  READ_SHARES("the proxy's choice among replicas");

  private final String text;
  private final String hint;

  Capability(String text) {
    this(text, "choose another scenario or environment");
  }

  Capability(String text, String hint) {
    this.text = text;
    this.hint = hint;
  }

  /** The words that follow "needs" in a message. */
  public String text() {
    return text;
  }

  /** What to do if a plan lacks it. */
  public String hint() {
    return hint;
  }
}
