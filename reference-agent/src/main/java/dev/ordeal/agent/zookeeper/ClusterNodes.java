package dev.ordeal.agent.zookeeper;

import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.store.KeyValueStore.Entry;
import dev.ordeal.agent.store.MemberFailure;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Connection;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Node;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Operation;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Outcome;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Reason;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Snapshot;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The nodes of one cluster in Patroni's layout: one for each key, below empty parents. */
final class ClusterNodes {
  /** The nodes below the root that are parents of keys and no keys themselves. */
  private static final List<String> DIRECTORIES = List.of("members", "optime");

  private final String root;
  private final List<String> parents;

  /** The paths that the next read is expected to find. */
  private volatile List<String> expected = List.of();

  /**
   * @param prefix of the keys, with a trailing slash
   */
  ClusterNodes(String prefix) {
    this.root = prefix.substring(0, prefix.length() - 1);
    this.parents = Stream.concat(Stream.of(root), DIRECTORIES.stream().map(this::path)).toList();
  }

  String root() {
    return root;
  }

  String path(String key) {
    return root + "/" + key;
  }

  /** Empty for the root and the other parents. */
  Optional<String> key(String path) {
    return parents.contains(path)
        ? Optional.empty()
        : Optional.of(path.substring(root.length() + 1));
  }

  static String parent(String path) {
    return path.substring(0, Math.max(1, path.lastIndexOf('/')));
  }

  static Entry entry(Node node) {
    return new Entry(node.data(), node.modified(), LeaseId.of(node.owner()));
  }

  /**
   * Has a majority commit a transaction that changes nothing. Afterwards the member's copy includes
   * everything that was committed before. {@code sync} does not guarantee that, since a leader that
   * has been replaced answers it alone.
   */
  void confirm(Connection connection, Deadline end) throws MemberFailure {
    connection.multi(List.of(new Operation.Check(root, Operation.ANY_VERSION)), end.left());
  }

  /** A linearizable read of all keys, repeated until it has the data of every listed node. */
  Map<String, Entry> read(Connection connection, Deadline end) throws MemberFailure {
    confirm(connection, end);
    List<String> paths = expected;
    while (true) {
      Snapshot snapshot = connection.read(paths, parents, end.left());
      SortedSet<String> listed = listed(snapshot);
      if (snapshot.nodes().keySet().containsAll(listed)) {
        Map<String, Entry> entries = new TreeMap<>();
        snapshot.nodes().forEach((path, node) -> entries.put(key(path).orElseThrow(), entry(node)));
        return entries;
      }
      // Keys such as the leader key come back, whereas the names of members may not.
      paths.stream().filter(path -> parent(path).equals(root)).forEach(listed::add);
      paths = List.copyOf(listed);
      expected = paths;
    }
  }

  private SortedSet<String> listed(Snapshot snapshot) {
    SortedSet<String> paths = new TreeSet<>();
    snapshot
        .children()
        .forEach((parent, names) -> names.forEach(name -> paths.add(parent + "/" + name)));
    parents.forEach(paths::remove);
    return paths;
  }

  /** Creates an empty node and its missing ancestors, unless it exists. */
  static void createParent(Connection connection, String path, Deadline end) throws MemberFailure {
    List<Operation> create = List.of(new Operation.Create(path, "", false));
    while (connection.multi(create, end.left()) instanceof Outcome.Rejected(int _, Reason reason)
        && reason == Reason.NO_NODE) {
      createParent(connection, parent(path), end);
    }
  }
}
