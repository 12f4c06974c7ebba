package dev.ordeal.agent.zookeeper;

import static dev.ordeal.agent.zookeeper.ZooKeeperApi.Operation.ANY_VERSION;

import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.store.KeyValueStore;
import dev.ordeal.agent.store.KeyValueStore.Condition;
import dev.ordeal.agent.store.KeyValueStore.Entry;
import dev.ordeal.agent.store.KeyValueStore.Write;
import dev.ordeal.agent.store.MemberFailure;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Connection;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Node;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Operation;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A conditional transaction. ZooKeeper compares only versions, so the conditions are evaluated on a
 * read, and the {@code multi} requires every node to be as it was read.
 *
 * <p>A node that is deleted and created again starts with the same version. Two rules keep it from
 * being mistaken for its predecessor. Every creation increments the version of the cluster's root
 * node, which every transaction checks. Patroni does not do that, but its leader key always has
 * version 0, and the nodes created here start with version 1.
 */
final class Transaction {
  private final ClusterNodes cluster;
  private final List<Condition> when;
  private final List<Write> then;
  private final List<String> keys;
  private final List<String> paths;
  private volatile boolean unanswered;
  private volatile Map<String, Node> expected;

  /**
   * @param expected the probable state of the nodes, by path, which saves the read if it includes
   *     all of them
   */
  Transaction(
      ClusterNodes cluster, List<Condition> when, List<Write> then, Map<String, Node> expected) {
    this.cluster = cluster;
    this.when = when;
    this.then = then;
    this.expected = expected;
    this.keys =
        Stream.concat(when.stream().map(Condition::key), then.stream().map(Write::key))
            .distinct()
            .toList();
    this.paths =
        Stream.concat(Stream.of(cluster.root()), keys.stream().map(cluster::path))
            .distinct()
            .toList();
  }

  /** The session in which it must run; {@link LeaseId#NONE} for any. */
  LeaseId lease() {
    List<LeaseId> leases =
        Stream.concat(
                when.stream()
                    .map(each -> each instanceof Condition.Under under ? under.lease() : null),
                then.stream().map(each -> each instanceof Write.Put put ? put.lease() : null))
            .filter(lease -> lease != null && !lease.isNone())
            .distinct()
            .toList();
    if (leases.size() > 1) {
      throw new IllegalArgumentException("a transaction cannot run in the sessions " + leases);
    }
    return leases.isEmpty() ? LeaseId.NONE : leases.getFirst();
  }

  /** The nodes after the transaction, if it succeeded and only changed their data; else none. */
  Map<String, Node> expected() {
    return expected;
  }

  /** One attempt; it starts again when another client has changed a node in between. */
  KeyValueStore.Outcome run(Connection connection, Deadline end) throws MemberFailure {
    Map<String, Node> nodes = expected;
    expected = Map.of();
    if (!nodes.keySet().containsAll(paths) || !holdsFor(nodes)) {
      nodes = read(connection, end);
    }
    boolean confirmed = false;
    while (true) {
      if (holdsFor(nodes)) {
        Optional<Long> zxid = apply(connection, nodes, end);
        if (zxid.isPresent()) {
          return new KeyValueStore.Outcome(true, zxid.get(), unanswered);
        }
      } else if (confirmed) {
        return failed();
      } else {
        cluster.confirm(connection, end);
      }
      // A rejected transaction has been committed too.
      confirmed = true;
      nodes = read(connection, end);
    }
  }

  /** The outcome if a condition does not hold. */
  KeyValueStore.Outcome failed() {
    return new KeyValueStore.Outcome(false, 0, unanswered);
  }

  boolean holdsFor(Function<String, Optional<Entry>> entries) {
    return when.stream().allMatch(each -> each.holdsFor(entries.apply(each.key())));
  }

  private boolean holdsFor(Map<String, Node> nodes) {
    return holdsFor(
        key -> Optional.ofNullable(nodes.get(cluster.path(key))).map(ClusterNodes::entry));
  }

  private Map<String, Node> read(Connection connection, Deadline end) throws MemberFailure {
    return connection.read(paths, List.of(), end.left()).nodes();
  }

  /** The ID of the transaction; empty if the nodes have to be read again. */
  private Optional<Long> apply(Connection connection, Map<String, Node> nodes, Deadline end)
      throws MemberFailure {
    if (!nodes.containsKey(cluster.root())) {
      ClusterNodes.createParent(connection, cluster.root(), end);
      return Optional.empty();
    }
    List<Operation> operations = operations(nodes);
    var limit = end.left();
    boolean before = unanswered;
    unanswered = true;
    Outcome outcome = connection.multi(operations, limit);
    unanswered = before;
    switch (outcome) {
      case Outcome.Applied(long zxid) -> {
        expected = after(nodes, operations, zxid);
        return Optional.of(zxid);
      }
      case Outcome.Rejected(int index, ZooKeeperApi.Reason reason) -> {
        Operation rejected = operations.get(index);
        if (reason == ZooKeeperApi.Reason.NOT_EMPTY) {
          throw new MemberFailure(
              MemberFailure.Kind.REFUSED, "node " + rejected.path() + " has children; delete them");
        }
        if (reason == ZooKeeperApi.Reason.NO_NODE && rejected instanceof Operation.Create) {
          ClusterNodes.createParent(connection, ClusterNodes.parent(rejected.path()), end);
        }
        return Optional.empty();
      }
    }
  }

  private List<Operation> operations(Map<String, Node> nodes) {
    Node root = Objects.requireNonNull(nodes.get(cluster.root()));
    List<Operation> operations = new ArrayList<>();
    boolean creates = false;
    for (String key : keys) {
      String path = cluster.path(key);
      Node node = nodes.get(path);
      Write write = then.stream().filter(each -> each.key().equals(key)).findAny().orElse(null);
      operations.addAll(operations(path, node, write));
      creates |= write instanceof Write.Put put && !keepsNode(put, node);
    }
    operations.addFirst(
        creates
            ? new Operation.SetData(cluster.root(), root.data(), root.version())
            : new Operation.Check(cluster.root(), root.version()));
    return operations;
  }

  private static List<Operation> operations(
      String path, @Nullable Node node, @Nullable Write write) {
    if (write instanceof Write.Put put) {
      var create = new Operation.Create(path, put.value(), !put.lease().isNone());
      var raise = new Operation.SetData(path, put.value(), ANY_VERSION);
      if (node == null) {
        return List.of(create, raise);
      }
      return keepsNode(put, node)
          ? List.of(new Operation.SetData(path, put.value(), node.version()))
          : List.of(new Operation.Delete(path, node.version()), create, raise);
    }
    if (node == null) {
      // The only way to require that a node does not exist.
      return List.of(
          new Operation.Create(path, "", false), new Operation.Delete(path, ANY_VERSION));
    }
    return List.of(
        write == null
            ? new Operation.Check(path, node.version())
            : new Operation.Delete(path, node.version()));
  }

  /** A node cannot change its owner. */
  private static boolean keepsNode(Write.Put put, @Nullable Node node) {
    return node != null && node.owner() == put.lease().number();
  }

  private static Map<String, Node> after(
      Map<String, Node> before, List<Operation> operations, long zxid) {
    Map<String, Node> nodes = new LinkedHashMap<>(before);
    for (Operation operation : operations) {
      Node node = before.get(operation.path());
      if (node != null && operation instanceof Operation.SetData(String path, String data, int _)) {
        nodes.put(path, new Node(data, node.version() + 1, zxid, node.owner()));
      } else if (!(operation instanceof Operation.Check)) {
        return Map.of();
      }
    }
    return nodes;
  }
}
