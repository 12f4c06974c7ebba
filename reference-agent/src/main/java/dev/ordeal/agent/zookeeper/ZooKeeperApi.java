package dev.ordeal.agent.zookeeper;

import dev.ordeal.agent.store.MemberFailure;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The operations of ZooKeeper's client protocol that the agent needs, on one member. Each call
 * waits at most for its limit, and nothing is retried. Paths are absolute.
 *
 * <p>The kinds of {@link MemberFailure}: {@code UNREACHABLE} for no answer in time, a lost
 * connection, a member that does not serve and a session that has moved to another connection;
 * {@code LEASE_GONE} if ZooKeeper says that the session has expired; {@code REFUSED} for a missing
 * permission, failed authentication or an invalid request.
 */
public interface ZooKeeperApi {
  /** Connects and creates a session. The member adjusts {@code timeout} to its limits. */
  Connection open(Duration timeout, Duration limit) throws MemberFailure;

  /**
   * Connects and moves an existing session to this member. ZooKeeper's leader restarts the
   * session's timeout and from then on rejects its writes from other members.
   */
  Connection resume(Session session, Duration limit) throws MemberFailure;

  /**
   * One connection, which is never reestablished. Its requests are executed in order, and several
   * tasks may use it at once. Each request touches the session at the member; after a third of the
   * session's timeout without a request the connection sends a ping. It is lost when the member
   * closes it or has been silent for two thirds of the timeout.
   */
  interface Connection {
    /** The session, with the timeout that this member granted. */
    Session session();

    /** False once the connection is lost or closed; all calls then fail at once. */
    boolean isOpen();

    /**
     * Reads from the member's own copy, at one instant ({@code multiRead}). The copy may be stale,
     * but it includes every transaction that this connection has received an answer to.
     *
     * @param nodes paths whose data is read
     * @param parents paths whose children are listed
     */
    Snapshot read(List<String> nodes, List<String> parents, Duration limit) throws MemberFailure;

    /**
     * Applies all operations in order or none ({@code multi}). A majority commits the transaction
     * before the answer, also if it is rejected or consists of checks only.
     */
    Outcome multi(List<Operation> operations, Duration limit) throws MemberFailure;

    /**
     * Watches {@code path} and all nodes below it, which need not exist, until the connection ends
     * ({@code addWatch}, persistent and recursive). At most once for each connection.
     */
    void watch(String path, Watcher watcher, Duration limit) throws MemberFailure;

    /** Ends the session, which deletes its ephemeral nodes at once, and then the connection. */
    void closeSession(Duration limit) throws MemberFailure;

    /**
     * Ends the connection without waiting; pending calls fail at once. The session lasts until it
     * expires or is resumed.
     */
    void disconnect();
  }

  /**
   * A session.
   *
   * @param id never 0
   * @param password opaque; needed to resume the session
   */
  record Session(long id, String password, Duration timeout) {
    @Override
    public String toString() {
      return "session 0x" + Long.toHexString(id);
    }
  }

  /**
   * A node.
   *
   * @param version number of changes of the data since the node was created
   * @param modified ID of the transaction that created or last changed it ({@code mzxid})
   * @param owner session of an ephemeral node, otherwise 0
   */
  record Node(String data, int version, long modified, long owner) {}

  /** The answer to a read, by path. Paths that do not exist are left out. */
  record Snapshot(Map<String, Node> nodes, Map<String, List<String>> children) {}

  /** A step of a transaction. */
  sealed interface Operation {
    /** Matches every version. */
    int ANY_VERSION = -1;

    String path();

    /** Requires that the node exists with that version. */
    record Check(String path, int version) implements Operation {}

    /** Creates a node with version 0 below an existing one. */
    record Create(String path, String data, boolean ephemeral) implements Operation {}

    /** Replaces the data of a node with that version, and increments the version. */
    record SetData(String path, String data, int version) implements Operation {}

    /** Deletes a node with that version and without children. */
    record Delete(String path, int version) implements Operation {}
  }

  /** The answer to a transaction. */
  sealed interface Outcome {
    /**
     * All operations were applied.
     *
     * @param zxid ID of the transaction; 0 unless it has a {@link Operation.SetData}, since only
     *     that reports it
     */
    record Applied(long zxid) implements Outcome {}

    /**
     * Nothing was applied.
     *
     * @param index of the first operation that failed
     */
    record Rejected(int index, Reason reason) implements Outcome {}
  }

  /** Why an operation failed. */
  enum Reason {
    /** The node, or the parent of a node to be created, does not exist. */
    NO_NODE,
    NODE_EXISTS,
    BAD_VERSION,
    NOT_EMPTY
  }

  /** Receives the events of a watch, from any thread; it must not wait. */
  interface Watcher {
    /**
     * The node was created, changed or deleted; called once for each operation.
     *
     * @param zxid ID of the transaction; -1 from servers before 3.9
     */
    void changed(String path, long zxid);

    /** The connection has ended. */
    void ended();
  }
}
