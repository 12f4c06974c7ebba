package dev.ordeal.simulation.zookeeper;

import dev.ordeal.environment.plan.StoreTimers;
import dev.ordeal.simulation.network.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The leader role of a simulated ZooKeeper member. It expires sessions, pings its followers twice
 * in a tick, and steps down when no majority has answered for {@code syncLimit} ticks or is
 * connected any more.
 */
final class Leader implements EnsembleRole {
  private final ZooKeeperServer server;
  private final StoreTimers.ZooKeeper timers;
  private final int majority;
  private final SessionTracker sessions;
  private final List<FollowerHandler> followers = new ArrayList<>();
  private long halfTicks;
  private boolean established;
  private boolean serves;
  private boolean ended;

  Leader(ZooKeeperServer server, StoreTimers.ZooKeeper timers, int members) {
    this.server = server;
    this.timers = timers;
    this.majority = members / 2 + 1;
    this.sessions = new SessionTracker(timers.tickTime().toNanos());
    server.after(timers.heartbeatInterval().toNanos(), this::ping);
  }

  /** The member has applied all transactions of earlier leaders. */
  void establish() {
    established = true;
    serveIfReady();
  }

  void admit(Connection connection, Follower joining) {
    FollowerHandler follower = new FollowerHandler(server, this, timers, connection, joining);
    followers.add(follower);
    connection.whenLostByServer(() -> followers.remove(follower));
    if (serves) {
      follower.welcome();
    } else {
      serveIfReady();
    }
  }

  /** Every session gets its full timeout again. */
  private void serveIfReady() {
    if (established && followers.size() + 1 >= majority) {
      serves = true;
      server.tree().sessions().forEach((id, timeout) -> sessions.track(id, timeout, server.now()));
      followers.forEach(FollowerHandler::welcome);
      expireSessions();
    }
  }

  private void expireSessions() {
    if (!ended) {
      sessions.expired(server.now()).forEach(this::close);
      server.after(sessions.tickAfter(server.now()) - server.now(), this::expireSessions);
    }
  }

  private void close(long session) {
    sessions.end(session);
    server.append(new LoggedTransaction.CloseSession(session));
  }

  /** Ticks are counted, not measured: a frozen leader misses them. */
  long tick() {
    return halfTicks / 2;
  }

  private void ping() {
    if (ended) {
      return;
    }
    halfTicks++;
    for (FollowerHandler follower : List.copyOf(followers)) {
      if (follower.keepsUp()) {
        follower.send(Follower::pinged);
      } else {
        followers.remove(follower);
        follower.close();
      }
    }
    boolean due = halfTicks % 2 == 0 && (serves || tick() > timers.initLimit());
    if (due && followers.size() + 1 < majority) {
      server.resign();
    } else {
      server.after(timers.heartbeatInterval().toNanos(), this::ping);
    }
  }

  @Override
  public boolean serves() {
    return serves;
  }

  @Override
  public void touch(long session, Duration timeout) {
    sessions.touch(session, timeout, server.now());
  }

  @Override
  public void submit(LoggedTransaction transaction, Consumer<Response> answer) {
    propose(this, transaction, applied -> answer.accept(applied.response()));
  }

  /** Proposes a request that came through {@code origin}. That does not touch its session. */
  void propose(Object origin, LoggedTransaction transaction, Consumer<DataTree.Applied> answer) {
    server.append(
        prepare(origin, transaction),
        applied -> {
          if (!ended) {
            answer.accept(applied);
          }
        });
  }

  private LoggedTransaction prepare(Object origin, LoggedTransaction transaction) {
    switch (transaction) {
      case LoggedTransaction.CreateSession(long session, Duration timeout) -> {
        sessions.track(session, timeout, server.now());
        sessions.move(session, origin);
      }
      case LoggedTransaction.CloseSession(long session) -> sessions.end(session);
      case LoggedTransaction.Multi multi when !sessions.isLive(multi.session()) -> {
        return new LoggedTransaction.Failed(new Response.SessionExpired());
      }
      case LoggedTransaction.Multi multi when !sessions.isOwnedBy(multi.session(), origin) -> {
        return new LoggedTransaction.Failed(new Response.SessionMoved());
      }
      default -> {}
    }
    return transaction;
  }

  @Override
  public void revalidate(long session, Duration timeout, Consumer<Boolean> valid) {
    valid.accept(revalidate(this, session, timeout));
  }

  boolean revalidate(Object origin, long session, Duration timeout) {
    boolean live = sessions.touch(session, timeout, server.now());
    if (live) {
      sessions.move(session, origin);
    }
    return live;
  }

  @Override
  public void sync(Runnable then) {
    then.run();
  }

  @Override
  public void end() {
    ended = true;
    followers.forEach(FollowerHandler::close);
    followers.clear();
  }
}
