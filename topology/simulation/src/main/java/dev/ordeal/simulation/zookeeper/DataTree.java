package dev.ordeal.simulation.zookeeper;

import dev.ordeal.agent.zookeeper.ZooKeeperApi.Node;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Operation;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Outcome;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Reason;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Snapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The applied state of one member: nodes and sessions. */
final class DataTree {
  private static final String ROOT = "/";

  private NavigableMap<String, Stored> nodes = new TreeMap<>();
  private final Map<Long, Duration> sessions = new LinkedHashMap<>();

  /** A node and the zxid of its creation. */
  record Stored(Node node, long created) {}

  /** What a watch reports: it carries no data. */
  record Change(String path, long zxid) {}

  /** The result of the transaction {@code zxid}. */
  record Applied(long zxid, Response response, List<Change> changes) {}

  DataTree() {
    nodes.put(ROOT, new Stored(new Node("", 0, 0, 0), 0));
  }

  /** The timeouts with which the sessions were created. */
  Map<Long, Duration> sessions() {
    return Collections.unmodifiableMap(sessions);
  }

  Optional<Stored> at(String path) {
    return Optional.ofNullable(nodes.get(path));
  }

  /** The paths that begin with {@code prefix}, parents before their children. */
  List<String> below(String prefix) {
    return List.copyOf(nodes.subMap(prefix, prefix + Character.MAX_VALUE).keySet());
  }

  Snapshot read(List<String> paths, List<String> parents) {
    Map<String, Node> found = new LinkedHashMap<>();
    paths.forEach(path -> at(path).ifPresent(stored -> found.put(path, stored.node())));
    Map<String, List<String>> children = new LinkedHashMap<>();
    parents.stream().filter(nodes::containsKey).forEach(path -> children.put(path, children(path)));
    return new Snapshot(found, children);
  }

  private List<String> children(String parent) {
    String prefix = parent.equals(ROOT) ? ROOT : parent + "/";
    return below(prefix).stream()
        .map(path -> path.substring(prefix.length()))
        .filter(name -> !name.isEmpty() && !name.contains("/"))
        .toList();
  }

  Applied apply(long zxid, LoggedTransaction transaction) {
    return switch (transaction) {
      case LoggedTransaction.CreateSession(long session, Duration timeout) -> {
        sessions.put(session, timeout);
        yield new Applied(zxid, new Response.Connected(session, timeout), List.of());
      }
      case LoggedTransaction.CloseSession(long session) -> {
        sessions.remove(session);
        yield delete(zxid, ephemerals(session));
      }
      case LoggedTransaction.Multi(long session, List<Operation> all) -> multi(zxid, session, all);
      case LoggedTransaction.Failed(Response response) -> new Applied(zxid, response, List.of());
      case LoggedTransaction.Put(String path, String data) -> multi(zxid, 0, put(path, data));
      case LoggedTransaction.DeleteBelow(String prefix) ->
          delete(zxid, subtrees(prefix).reversed());
    };
  }

  private List<String> subtrees(String prefix) {
    List<String> paths = new ArrayList<>(below(prefix));
    if (prefix.endsWith("/") && nodes.containsKey(parent(prefix))) {
      paths.addFirst(parent(prefix));
    }
    return paths;
  }

  private List<String> ephemerals(long session) {
    return nodes.entrySet().stream()
        .filter(entry -> entry.getValue().node().owner() == session)
        .map(Map.Entry::getKey)
        .toList();
  }

  private Applied delete(long zxid, List<String> paths) {
    paths.forEach(nodes::remove);
    return new Applied(
        zxid, new Response.Done(), paths.stream().map(path -> new Change(path, zxid)).toList());
  }

  private List<Operation> put(String path, String data) {
    if (nodes.containsKey(path)) {
      return List.of(new Operation.SetData(path, data, Operation.ANY_VERSION));
    }
    List<Operation> operations = new ArrayList<>(List.of(new Operation.Create(path, data, false)));
    for (String above = parent(path); !nodes.containsKey(above); above = parent(above)) {
      operations.addFirst(new Operation.Create(above, "", false));
    }
    return operations;
  }

  private Applied multi(long zxid, long session, List<Operation> operations) {
    NavigableMap<String, Stored> before = nodes;
    if (!operations.stream().allMatch(Operation.Check.class::isInstance)) {
      nodes = new TreeMap<>(before);
    }
    List<Change> changes = new ArrayList<>();
    for (int index = 0; index < operations.size(); index++) {
      Optional<Response> objection = objection(index, operations.get(index));
      if (objection.isPresent()) {
        nodes = before;
        return new Applied(zxid, objection.get(), List.of());
      }
      execute(zxid, session, operations.get(index)).ifPresent(changes::add);
    }
    boolean reported = operations.stream().anyMatch(Operation.SetData.class::isInstance);
    return new Applied(
        zxid, new Response.Transacted(new Outcome.Applied(reported ? zxid : 0)), changes);
  }

  private Optional<Response> objection(int index, Operation operation) {
    String path = operation.path();
    if (!path.startsWith(ROOT) || path.contains("//") || path.length() > 1 && path.endsWith("/")) {
      return Optional.of(new Response.Invalid("invalid path " + path));
    }
    if (operation instanceof Operation.Create
        && at(parent(path)).filter(parent -> parent.node().owner() != 0).isPresent()) {
      return Optional.of(new Response.Invalid("ephemeral nodes cannot have children: " + path));
    }
    return reasonAgainst(operation)
        .map(reason -> new Response.Transacted(new Outcome.Rejected(index, reason)));
  }

  private Optional<Reason> reasonAgainst(Operation operation) {
    return switch (operation) {
      case Operation.Check(String path, int version) -> mismatch(path, version);
      case Operation.SetData(String path, String _, int version) -> mismatch(path, version);
      case Operation.Delete(String path, int version) ->
          mismatch(path, version).or(() -> when(!children(path).isEmpty(), Reason.NOT_EMPTY));
      case Operation.Create(String path, String _, boolean _) ->
          when(!nodes.containsKey(parent(path)), Reason.NO_NODE)
              .or(() -> when(nodes.containsKey(path), Reason.NODE_EXISTS));
    };
  }

  private Optional<Reason> mismatch(String path, int version) {
    Stored stored = nodes.get(path);
    if (stored == null) {
      return Optional.of(Reason.NO_NODE);
    }
    return when(
        version != Operation.ANY_VERSION && version != stored.node().version(), Reason.BAD_VERSION);
  }

  private static Optional<Reason> when(boolean condition, Reason reason) {
    return condition ? Optional.of(reason) : Optional.empty();
  }

  private Optional<Change> execute(long zxid, long session, Operation operation) {
    return switch (operation) {
      case Operation.Check _ -> Optional.empty();
      case Operation.Create(String path, String data, boolean ephemeral) -> {
        nodes.put(path, new Stored(new Node(data, 0, zxid, ephemeral ? session : 0), zxid));
        yield Optional.of(new Change(path, zxid));
      }
      case Operation.SetData(String path, String data, int _) -> {
        Stored old = at(path).orElseThrow();
        Node node = new Node(data, old.node().version() + 1, zxid, old.node().owner());
        nodes.put(path, new Stored(node, old.created()));
        yield Optional.of(new Change(path, zxid));
      }
      case Operation.Delete(String path, int _) -> {
        nodes.remove(path);
        yield Optional.of(new Change(path, zxid));
      }
    };
  }

  private static String parent(String path) {
    return path.substring(0, Math.max(1, path.lastIndexOf('/')));
  }
}
