package dev.ordeal.simulation.zookeeper;

import dev.ordeal.agent.zookeeper.ZooKeeperApi.Outcome;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Snapshot;
import java.time.Duration;
import java.util.Optional;

/** A simulated ZooKeeper member's response to a client. */
sealed interface Response {
  /** The connection now belongs to a session, with the negotiated timeout. */
  record Connected(long session, Duration timeout) implements Response {}

  record Found(Snapshot snapshot) implements Response {}

  /** One node with the zxid of its creation, as of the member's last transaction {@code zxid}. */
  record Stat(Optional<DataTree.Stored> stored, long zxid) implements Response {}

  record Transacted(Outcome outcome) implements Response {}

  /** A request without a result has succeeded. */
  record Done() implements Response {}

  record SessionExpired() implements Response {}

  /** The session has been resumed at another member. */
  record SessionMoved() implements Response {}

  record Invalid(String why) implements Response {}
}
