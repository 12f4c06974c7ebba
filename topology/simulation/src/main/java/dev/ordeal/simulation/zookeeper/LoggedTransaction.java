package dev.ordeal.simulation.zookeeper;

import dev.ordeal.agent.zookeeper.ZooKeeperApi.Operation;
import java.time.Duration;
import java.util.List;

/** A transaction in the replicated log of the simulated ZooKeeper. Its index serves as its zxid. */
sealed interface LoggedTransaction {
  record CreateSession(long session, Duration timeout) implements LoggedTransaction {}

  /** Ends a session, on request or by expiry, and deletes its ephemeral nodes. */
  record CloseSession(long session) implements LoggedTransaction {}

  record Multi(long session, List<Operation> operations) implements LoggedTransaction {}

  /** A request that the leader has turned down; it is committed like any other. */
  record Failed(Response response) implements LoggedTransaction {}

  /** A probe sets the data of a node, and creates it and its parents if necessary. */
  record Put(String path, String data) implements LoggedTransaction {}

  /** An administrator deletes all nodes whose paths, with a slash added, begin so. */
  record DeleteBelow(String prefix) implements LoggedTransaction {}
}
