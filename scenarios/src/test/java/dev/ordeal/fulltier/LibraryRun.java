package dev.ordeal.fulltier;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A scenario of the library under one agent on one store.
 *
 * @param file its path in the library
 */
public record LibraryRun(String file, String store, String agent) {
  public static final String ETCD = "etcd";
  public static final String REFERENCE = "reference";
  public static final String PATRONI = "patroni";

  /** So many consecutive seeds together cover the whole matrix. */
  static final int ROTATION = 20;

  /** It has a failover and a fault of the store. */
  private static final String ON_EVERY_PAIR = "store-leader-and-primary-die.yaml";

  /** Always run under Patroni: the failover with which the agents are compared, and a canary. */
  private static final Set<String> UNDER_BOTH_AGENTS =
      Set.of("primary-loses-power.yaml", "canaries/two-writers.yaml");

  /** For the reference agent's clients: a lost store, a planned change, and TLS with accounts. */
  private static final Set<String> ON_EVERY_STORE =
      Set.of(
          "store-silent-for-primary.yaml",
          "switchover-under-load.yaml",
          "production/secured-primary-loses-power.yaml");

  /** ThousandsOfClientsIT runs them under the reference agent, and also measures the memory. */
  static final Set<String> IN_ANOTHER_JOB =
      Set.of(
          "production/two-thousand-sessions.yaml", "production/five-thousand-pooled-clients.yaml");

  /** From folders that otherwise suit only the reference agent: a canary, and real disks. */
  private static final Set<String> ALSO_FOR_PATRONI =
      Set.of(
          "canaries/two-writers.yaml",
          "busy/blackout.yaml",
          "busy/replica-is-tagged-before-a-failover.yaml",
          "busy/primary-loses-power-while-busy.yaml",
          "maintenance/rolling-update.yaml",
          "maintenance/switchovers-without-errors.yaml");

  /**
   * They need `change-address`, or have a lease shorter than Consul's elections; the folder {@code
   * consul} has versions of the latter.
   */
  public static final Set<String> NOT_ON_CONSUL =
      Set.of(
          "canaries/standbys-locked-out.yaml",
          "store-leader-flaps.yaml",
          "store-restarted-member-by-member.yaml");

  /** Every run that tests something of its own. */
  public static List<LibraryRun> matrix(Path library) throws IOException {
    List<String> files;
    try (var all = Files.walk(library)) {
      files =
          all.map(file -> library.relativize(file).toString())
              .filter(file -> file.endsWith(".yaml"))
              .sorted()
              .toList();
    }
    List<LibraryRun> runs = new ArrayList<>();
    for (String store : List.of(ETCD, "zookeeper", "consul")) {
      for (String agent : List.of(REFERENCE, PATRONI)) {
        files.forEach(file -> runs.add(new LibraryRun(file, store, agent)));
      }
    }
    return runs.stream().filter(run -> run.suitsAgent() && run.suitsStore()).toList();
  }

  /** The runs of the full tier: a fixed part of the matrix, and a part that the seed selects. */
  public static List<LibraryRun> cover(Path library, long seed) throws IOException {
    List<LibraryRun> cover = new ArrayList<>();
    int rotating = 0;
    for (LibraryRun run : matrix(library)) {
      if (run.isAlwaysCovered() || rotating++ % ROTATION == Math.floorMod(seed, ROTATION)) {
        cover.add(run);
      }
    }
    return cover;
  }

  /** The display name of its test. */
  public String name() {
    return file
        + (store.equals(ETCD) ? "" : " on " + store)
        + (agent.equals(REFERENCE) ? "" : " under " + agent);
  }

  private boolean isAlwaysCovered() {
    if (file.equals(ON_EVERY_PAIR)) {
      return true;
    }
    if (agent.equals(PATRONI)) {
      return store.equals(ETCD) && UNDER_BOTH_AGENTS.contains(file);
    }
    return store.equals(ETCD)
        ? !IN_ANOTHER_JOB.contains(file)
        : ON_EVERY_STORE.contains(file) || folder().equals("consul");
  }

  /** In a mixed cluster, {@code patroni} means one more node under Patroni. */
  private boolean suitsAgent() {
    return agent.equals(REFERENCE)
        || Set.of("", "production", "consul", "backups", "streams", "alerts").contains(folder())
        || file.startsWith("mixed/mixed-")
        || file.endsWith("-checkpoint.yaml")
        || ALSO_FOR_PATRONI.contains(file);
  }

  /**
   * Proxies, poolers, clients, health checks and most commands do not depend on the store. Fast
   * failover needs etcd.
   */
  private boolean suitsStore() {
    return switch (folder()) {
      case "consul" -> store.equals("consul");
      case "fast-failover", "health", "maintenance", "backups", "streams", "alerts" ->
          store.equals(ETCD);
      case "busy" -> store.equals(ETCD) || file.contains("blackout");
      case "commands" -> store.equals(ETCD) || file.contains("volume");
      case "production" -> store.equals(ETCD) || file.matches(".*/(secured|account|certificate).*");
      default -> !(store.equals("consul") && NOT_ON_CONSUL.contains(file));
    };
  }

  private String folder() {
    return file.substring(0, Math.max(0, file.indexOf('/')));
  }
}
