package dev.ordeal.simulation.zookeeper;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.plan.StoreTimers;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.network.ConnectionAttempt;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The follower role of a simulated ZooKeeper member, with its connection to the leader. It reports
 * touched sessions only in its reply to the leader's next ping. It serves its clients until that
 * connection is closed or has been silent for {@code syncLimit} ticks.
 */
final class Follower implements EnsembleRole {
  static final int PACKET_BYTES = 100;

  private final ZooKeeperServer server;
  private final StoreTimers.ZooKeeper timers;
  private final ConnectionAttempt attempt;
  private Map<Long, Duration> touched = new LinkedHashMap<>();
  private @Nullable Connection connection;
  private long lastHeard;
  private boolean serves;
  private boolean ended;

  Follower(SimulatedZooKeeper cluster, ZooKeeperServer server, NodeName leader) {
    this.server = server;
    this.timers = cluster.timers();
    this.lastHeard = server.now();
    Link link = new Link(server.name().value(), leader.value(), cluster.peerPort());
    this.attempt = cluster.network().connect(server.process(), link, this::join, this::giveUp);
    checkSilence();
  }

  private void join(Connection opened) {
    connection = opened;
    opened.whenLostByClient(this::giveUp);
    opened.request(PACKET_BYTES, () -> opened.service(ZooKeeperServer.class).admit(opened, this));
  }

  private void checkSilence() {
    Duration limit =
        timers.tickTime().multipliedBy(serves ? timers.syncLimit() : timers.initLimit());
    long left = lastHeard + limit.toNanos() - server.now();
    if (left <= 0) {
      giveUp();
    } else if (!ended) {
      server.after(Math.min(left, timers.electionTimeout().toNanos()), this::checkSilence);
    }
  }

  private void giveUp() {
    if (!ended) {
      server.resign();
    }
  }

  /** Handles a packet of the leader. */
  void receive(Consumer<Follower> packet) {
    lastHeard = server.now();
    packet.accept(this);
  }

  /** The leader has accepted this member, which may serve once it has applied {@code index}. */
  void catchUp(long index) {
    whenApplied(index, () -> serves = true);
  }

  void pinged() {
    Map<Long, Duration> report = touched;
    touched = new LinkedHashMap<>();
    send(handler -> report.forEach(handler.leader()::touch));
  }

  private void whenApplied(long index, Runnable then) {
    server.whenApplied(
        index,
        () -> {
          if (!ended) {
            then.run();
          }
        });
  }

  private void send(Consumer<FollowerHandler> packet) {
    Connection open = connection;
    if (open != null) {
      open.request(PACKET_BYTES, () -> open.service(FollowerHandler.class).receive(packet));
    }
  }

  @Override
  public boolean serves() {
    return serves;
  }

  @Override
  public void touch(long session, Duration timeout) {
    touched.put(session, timeout);
  }

  @Override
  public void submit(LoggedTransaction transaction, Consumer<Response> answer) {
    send(handler ->
        handler
            .leader()
            .propose(
                handler,
                transaction,
                applied ->
                    handler.send(_ ->
                        whenApplied(applied.zxid(), () -> answer.accept(applied.response())))));
  }

  @Override
  public void revalidate(long session, Duration timeout, Consumer<Boolean> valid) {
    send(handler -> {
      boolean live = handler.leader().revalidate(handler, session, timeout);
      handler.send(_ -> valid.accept(live));
    });
  }

  @Override
  public void sync(Runnable then) {
    send(handler -> {
      long index = handler.appliedIndex();
      handler.send(_ -> whenApplied(index, then));
    });
  }

  @Override
  public void end() {
    ended = true;
    attempt.giveUp();
    if (connection != null) {
      connection.closeByClient();
    }
  }
}
