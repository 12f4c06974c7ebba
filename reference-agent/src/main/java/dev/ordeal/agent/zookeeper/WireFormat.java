package dev.ordeal.agent.zookeeper;

import static dev.ordeal.agent.store.MemberFailure.Kind.LEASE_GONE;
import static dev.ordeal.agent.store.MemberFailure.Kind.REFUSED;
import static dev.ordeal.agent.store.MemberFailure.Kind.UNREACHABLE;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.agent.store.MemberFailure;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Node;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Operation;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Outcome;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Reason;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Snapshot;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.curator.framework.api.transaction.CuratorTransactionResult;
import org.apache.curator.framework.api.transaction.TransactionOp;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/** Converts between the records of {@link ZooKeeperApi} and those of the libraries. */
final class WireFormat {
  private WireFormat() {}

  static List<Op> reads(List<String> nodes, List<String> parents) {
    return Stream.concat(nodes.stream().map(Op::getData), parents.stream().map(Op::getChildren))
        .toList();
  }

  static Snapshot snapshot(
      String member, List<String> nodes, List<String> parents, List<OpResult> results)
      throws MemberFailure {
    List<String> paths = Stream.concat(nodes.stream(), parents.stream()).toList();
    Map<String, Node> found = new LinkedHashMap<>();
    Map<String, List<String>> children = new LinkedHashMap<>();
    for (int i = 0; i < paths.size(); i++) {
      String path = paths.get(i);
      switch (results.get(i)) {
        case OpResult.GetDataResult data -> found.put(path, node(data));
        case OpResult.GetChildrenResult list -> children.put(path, list.getChildren());
        case OpResult.ErrorResult error when error.getErr() != Code.NONODE.intValue() ->
            throw failure(member, Code.get(error.getErr()), path);
        default -> {}
      }
    }
    return new Snapshot(found, children);
  }

  /** A node that was created without data has none, rather than an empty one. */
  private static Node node(OpResult.GetDataResult result) {
    byte[] data = result.getData();
    Stat stat = result.getStat();
    return new Node(
        data == null ? "" : new String(data, UTF_8),
        stat.getVersion(),
        stat.getMzxid(),
        stat.getEphemeralOwner());
  }

  static List<CuratorOp> writes(CuratorFramework curator, List<Operation> operations, List<ACL> acl)
      throws Exception {
    List<CuratorOp> writes = new ArrayList<>();
    for (Operation operation : operations) {
      TransactionOp op = curator.transactionOp();
      writes.add(
          switch (operation) {
            case Operation.Check(String path, int version) ->
                op.check().withVersion(version).forPath(path);
            case Operation.Create(String path, String data, boolean ephemeral) ->
                op.create()
                    .withMode(ephemeral ? CreateMode.EPHEMERAL : CreateMode.PERSISTENT)
                    .withACL(acl)
                    .forPath(path, data.getBytes(UTF_8));
            case Operation.SetData(String path, String data, int version) ->
                op.setData().withVersion(version).forPath(path, data.getBytes(UTF_8));
            case Operation.Delete(String path, int version) ->
                op.delete().withVersion(version).forPath(path);
          });
    }
    return writes;
  }

  static Outcome outcome(
      String member, List<Operation> operations, List<CuratorTransactionResult> results)
      throws MemberFailure {
    long zxid = 0;
    for (int i = 0; i < results.size(); i++) {
      CuratorTransactionResult result = results.get(i);
      Code code = Code.get(result.getError());
      if (code != Code.OK) {
        return new Outcome.Rejected(i, reason(member, code, operations.get(i).path()));
      }
      if (result.getResultStat() != null) {
        zxid = result.getResultStat().getMzxid();
      }
    }
    return new Outcome.Applied(zxid);
  }

  private static Reason reason(String member, Code code, String path) throws MemberFailure {
    return switch (code) {
      case NONODE -> Reason.NO_NODE;
      case NODEEXISTS -> Reason.NODE_EXISTS;
      case BADVERSION -> Reason.BAD_VERSION;
      case NOTEMPTY -> Reason.NOT_EMPTY;
      default -> throw failure(member, code, path);
    };
  }

  /**
   * @param path of the operation that failed; empty if the whole request did
   */
  static MemberFailure failure(String member, Code code, String path) {
    String where = member + ": " + (path.isEmpty() ? "" : "node " + path + ": ");
    return switch (code) {
      case SESSIONEXPIRED, UNKNOWNSESSION ->
          new MemberFailure(LEASE_GONE, member + ": the session has expired");
      case AUTHFAILED ->
          new MemberFailure(REFUSED, where + "authentication failed; check zookeeper.auth_data");
      case NOAUTH, SESSIONCLOSEDREQUIRESASLAUTH ->
          new MemberFailure(
              REFUSED, where + "permission denied; check zookeeper.auth_data and zookeeper.cert");
      case INVALIDACL ->
          new MemberFailure(REFUSED, where + "invalid ACL; check zookeeper.set_acls");
      case UNIMPLEMENTED ->
          new MemberFailure(REFUSED, where + "unknown request; ZooKeeper 3.6 or later is required");
      case BADARGUMENTS, NOCHILDRENFOREPHEMERALS, QUOTAEXCEEDED, MARSHALLINGERROR ->
          new MemberFailure(REFUSED, where + "error " + code);
      default -> new MemberFailure(UNREACHABLE, where + "error " + code);
    };
  }
}
