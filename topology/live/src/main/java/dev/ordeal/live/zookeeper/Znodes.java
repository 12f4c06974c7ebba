package dev.ordeal.live.zookeeper;

import dev.ordeal.live.probes.StoreProbes.Entry;
import dev.ordeal.live.probes.StoreProbes.Version;
import dev.ordeal.live.zookeeper.ZooKeeperConnection.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.MultiResponse;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.GetACLRequest;
import org.apache.zookeeper.proto.GetACLResponse;
import org.apache.zookeeper.proto.GetChildrenRequest;
import org.apache.zookeeper.proto.GetChildrenResponse;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.GetDataResponse;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;

/**
 * Operations on keys in ZooKeeper's tree of nodes, with the requests of version 3.4. Each ends at
 * the deadline of the connection.
 *
 * @param inheritsAcl whether a new node gets the ACL of its parent, instead of an open one
 */
record Znodes(ZooKeeperConnection connection, boolean inheritsAcl) {
  private static final int ANY_VERSION = -1;
  private static final int PERSISTENT = 0;

  /** Creates the node and its parents if necessary. */
  void put(String path, String value) throws IOException {
    byte[] data = value.getBytes(StandardCharsets.UTF_8);
    while (true) {
      Reply reply = connection.call(OpCode.setData, new SetDataRequest(path, data, ANY_VERSION));
      if (reply.code() != Code.NONODE) {
        reply.require();
        return;
      }
      if (create(path, data)) {
        return;
      }
    }
  }

  /** False if the node exists. */
  boolean create(String path, byte[] data) throws IOException {
    Reply parent = connection.call(OpCode.getACL, new GetACLRequest(parent(path)));
    if (parent.code() == Code.NONODE) {
      create(parent(path), new byte[0]);
      parent = connection.call(OpCode.getACL, new GetACLRequest(parent(path)));
    }
    List<ACL> acl =
        inheritsAcl ? parent.into(new GetACLResponse()).getAcl() : ZooDefs.Ids.OPEN_ACL_UNSAFE;
    Reply reply = connection.call(OpCode.create, new CreateRequest(path, data, acl, PERSISTENT));
    if (reply.code() == Code.NODEEXISTS) {
      return false;
    }
    reply.require();
    return true;
  }

  /** Does nothing if the node does not exist. */
  void setAcl(String path, List<ACL> acl) throws IOException {
    Reply reply = connection.call(OpCode.setACL, new SetACLRequest(path, acl, ANY_VERSION));
    if (reply.code() != Code.NONODE) {
      reply.require();
    }
  }

  /** Reads linearizably. */
  Entry get(String path) throws IOException {
    catchUp();
    return read(path, false);
  }

  /**
   * Waits until the server has applied all that is committed. {@code sync} would not do: a leader
   * that was replaced answers it. A transaction needs a quorum, even if it fails or changes
   * nothing.
   */
  private void catchUp() throws IOException {
    commit(List.of(Op.check("/", ANY_VERSION)));
  }

  /** Reads the server's own state, and requests a notification of the next change. */
  Entry readAndWatch(String path) throws IOException {
    while (true) {
      Entry entry = read(path, true);
      if (entry.value().isPresent()) {
        return entry;
      }
      // Only this request watches a node that does not exist.
      Reply exists = connection.call(OpCode.exists, new ExistsRequest(path, true));
      if (exists.code() == Code.NONODE) {
        return entry;
      }
      exists.require();
    }
  }

  private Entry read(String path, boolean watch) throws IOException {
    Reply reply = connection.call(OpCode.getData, new GetDataRequest(path, watch));
    if (reply.code() == Code.NONODE) {
      return new Entry(Optional.empty(), reply.zxid());
    }
    GetDataResponse node = reply.into(new GetDataResponse());
    Stat stat = node.getStat();
    return new Entry(
        Optional.of(
            node.getData() == null ? "" : new String(node.getData(), StandardCharsets.UTF_8)),
        reply.zxid(),
        Optional.of(
            new Version(
                stat.getCzxid(),
                stat.getMzxid(),
                Optional.of(stat.getEphemeralOwner())
                    .filter(session -> session != 0)
                    .map(Long::toHexString),
                false)));
  }

  /**
   * Deletes the nodes whose paths begin with {@code prefix} in one transaction; with a slash at its
   * end also their parent, as {@code patronictl remove} does.
   *
   * @return the number of nodes that had no children
   */
  long deleteBelow(String prefix) throws IOException {
    String parent = parent(prefix);
    String start = prefix.substring(prefix.lastIndexOf('/') + 1);
    catchUp();
    while (true) {
      List<Op> deletions = new ArrayList<>();
      long leaves = 0;
      for (String child : children(parent)) {
        if (child.startsWith(start)) {
          leaves += addTree(parent + "/" + child, deletions);
        }
      }
      if (deletions.isEmpty()) {
        return 0;
      }
      if (start.isEmpty()) {
        deletions.add(Op.delete(parent, ANY_VERSION));
      }
      Code result = commit(deletions);
      if (result == Code.OK) {
        return leaves;
      }
      boolean treeChanged = result == Code.NONODE || result == Code.NOTEMPTY;
      if (!treeChanged) {
        throw new IOException("ZooKeeper rejected the deletion: " + result);
      }
    }
  }

  private long addTree(String path, List<Op> deletions) throws IOException {
    long leaves = 0;
    for (String child : children(path)) {
      leaves += addTree(path + "/" + child, deletions);
    }
    deletions.add(Op.delete(path, ANY_VERSION));
    return Math.max(1, leaves);
  }

  private List<String> children(String path) throws IOException {
    Reply reply = connection.call(OpCode.getChildren, new GetChildrenRequest(path, false));
    return reply.code() == Code.NONODE
        ? List.of()
        : reply.into(new GetChildrenResponse()).getChildren();
  }

  /** Returns the error of the first operation that failed. */
  private Code commit(List<Op> operations) throws IOException {
    Reply reply = connection.call(OpCode.multi, new MultiOperationRecord(operations));
    for (OpResult result : reply.into(new MultiResponse())) {
      if (result instanceof OpResult.ErrorResult error && error.getErr() != Code.OK.intValue()) {
        return ZooKeeperConnection.code(error.getErr());
      }
    }
    return Code.OK;
  }

  static String parent(String path) {
    return path.substring(0, Math.max(1, path.lastIndexOf('/')));
  }
}
