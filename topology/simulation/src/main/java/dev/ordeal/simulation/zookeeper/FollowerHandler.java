package dev.ordeal.simulation.zookeeper;

import dev.ordeal.environment.plan.StoreTimers;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.network.Connection;
import java.util.function.Consumer;

/** The leader's end of the connection of one follower. */
final class FollowerHandler {
  private final ZooKeeperServer server;
  private final Leader leader;
  private final StoreTimers.ZooKeeper timers;
  private final Connection connection;
  private final Follower follower;
  private final NodeName name;

  /** The tick by which the next packet must have come. */
  private long packetDue;

  /** The tick by which the follower must have acknowledged the entry {@link #awaited}. */
  private long acknowledgementDue;

  private long awaited;

  FollowerHandler(
      ZooKeeperServer server,
      Leader leader,
      StoreTimers.ZooKeeper timers,
      Connection connection,
      Follower follower) {
    this.server = server;
    this.leader = leader;
    this.timers = timers;
    this.connection = connection;
    this.follower = follower;
    this.name = new NodeName(connection.link().source());
    this.packetDue = leader.tick() + timers.initLimit() + timers.syncLimit();
    this.acknowledgementDue = packetDue;
    this.awaited = server.lastIndex();
    connection.serveBy(this);
  }

  Leader leader() {
    return leader;
  }

  long appliedIndex() {
    return server.appliedIndex();
  }

  /** Tells the follower that it may serve clients once it has caught up. */
  void welcome() {
    long index = appliedIndex();
    send(other -> other.catchUp(index));
  }

  /** Whether the follower answers, and writes proposals to its disk, within {@code syncLimit}. */
  boolean keepsUp() {
    if (server.acknowledgedBy(name) >= awaited) {
      awaited = server.lastIndex();
      acknowledgementDue = leader.tick() + timers.syncLimit();
    }
    return leader.tick() <= Math.min(packetDue, acknowledgementDue);
  }

  void send(Consumer<Follower> packet) {
    connection.answer(Follower.PACKET_BYTES, () -> follower.receive(packet));
  }

  void receive(Consumer<FollowerHandler> packet) {
    if (connection.isOpenAtServer()) {
      packetDue = leader.tick() + timers.syncLimit();
      packet.accept(this);
    }
  }

  void close() {
    connection.closeByServer();
  }
}
