package dev.ordeal.simulation.etcd;

import dev.ordeal.agent.etcd.EtcdMemberApi;
import dev.ordeal.agent.store.MemberFailure;
import dev.ordeal.environment.Link;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.network.ConnectionAttempt;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.SimulatedWorld;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A client of one member that behaves like the agent's own: it keeps a connection, drops it when a
 * call fails after a second without any answer, attempts a new one at most once a second, and
 * restarts a watch 300 ms after its end.
 *
 * <p>Replaces jetcd and gRPC. Not simulated: their threads and buffers.
 */
public final class EtcdMemberClient implements EtcdMemberApi {
  private static final long RECONNECT_NANOS = 1_000_000_000;
  private static final long WATCH_RETRY_NANOS = 300_000_000;
  private static final int REQUEST_BYTES = 300;

  private final SimulatedWorld world;
  private final Network network;
  private final OsProcess process;
  private final Link link;
  private final LongSupplier agentDelay;
  private final List<Mailbox<Reply>> pending = new ArrayList<>();
  private @Nullable Connection connection;
  private long lastAnswer = Long.MIN_VALUE / 2;
  private long lastAttempt = Long.MIN_VALUE / 2;
  private boolean closed;

  /**
   * @param agentDelay the delay of the process before it sends a transaction, in nanoseconds;
   *     called for each one
   */
  public EtcdMemberClient(
      SimulatedWorld world,
      Network network,
      OsProcess process,
      NodeName member,
      LongSupplier agentDelay) {
    this.world = world;
    this.network = network;
    this.process = process;
    this.link = new Link(process.host().name(), member.value(), SimulatedEtcd.CLIENT_PORT);
    this.agentDelay = agentDelay;
  }

  private sealed interface Reply {
    record Opened(Connection connection) implements Reply {}

    record Lost(String why) implements Reply {}

    record Answered(EtcdResponse answer) implements Reply {}
  }

  private EtcdResponse call(BiConsumer<EtcdServer, Consumer<EtcdResponse>> request, Duration limit)
      throws MemberFailure {
    long end = world.nanos() + limit.toNanos();
    Mailbox<Reply> replies = world.mailbox();
    Connection used = connected(replies, end);
    pending.add(replies);
    used.request(
        REQUEST_BYTES,
        () ->
            request.accept(
                used.service(EtcdServer.class),
                answer ->
                    used.answer(REQUEST_BYTES, () -> replies.put(new Reply.Answered(answer)))));
    Reply reply = await(replies, end);
    pending.remove(replies);
    if (reply instanceof Reply.Answered(EtcdResponse answer)) {
      if (answer instanceof EtcdResponse.Unavailable(String why)) {
        drop(used);
        throw unreachable(why);
      }
      lastAnswer = world.nanos();
      return answer;
    }
    drop(used);
    throw unreachable(reply instanceof Reply.Lost(String why) ? why : "no answer");
  }

  private Connection connected(Mailbox<Reply> replies, long end) throws MemberFailure {
    Connection kept = connection;
    if (kept != null) {
      return kept;
    }
    if (world.nanos() - lastAttempt < RECONNECT_NANOS) {
      throw unreachable("not connected");
    }
    lastAttempt = world.nanos();
    ConnectionAttempt attempt =
        network.connect(
            process,
            link,
            opened -> replies.put(new Reply.Opened(opened)),
            () -> replies.put(new Reply.Lost("connection refused")));
    Reply reply = await(replies, end);
    if (reply instanceof Reply.Opened(Connection opened)) {
      connection = opened;
      lastAnswer = world.nanos();
      opened.whenLostByClient(() -> lost(opened));
      lastAttempt = Long.MIN_VALUE / 2;
      return opened;
    }
    attempt.giveUp();
    throw unreachable(
        reply instanceof Reply.Lost(String why) ? why : "no connection within the time limit");
  }

  private Reply await(Mailbox<Reply> replies, long end) {
    return replies
        .take(Duration.ofNanos(Math.max(0, end - world.nanos())))
        .orElse(new Reply.Lost("no answer within the time limit"));
  }

  private static MemberFailure unreachable(String why) {
    return new MemberFailure(MemberFailure.Kind.UNREACHABLE, why);
  }

  private void lost(Connection lost) {
    if (connection == lost) {
      connection = null;
      pending.forEach(replies -> replies.put(new Reply.Lost("the connection was lost")));
    }
  }

  private void drop(Connection failed) {
    if (connection == failed && world.nanos() - lastAnswer >= RECONNECT_NANOS) {
      connection = null;
      failed.closeByClient();
    }
  }

  @Override
  public Range range(String prefix, Duration limit) throws MemberFailure {
    EtcdResponse answer = call((server, reply) -> server.range(prefix, reply), limit);
    if (answer instanceof EtcdResponse.Found(var entries, long revision)) {
      return new Range(entries, revision);
    }
    throw refused(answer);
  }

  @Override
  public Transacted transact(List<Condition> when, List<Write> then, Duration limit)
      throws MemberFailure {
    long delay = agentDelay.getAsLong();
    world.sleep(Duration.ofNanos(delay));
    return write(when, then, limit.minusNanos(delay));
  }

  private Transacted write(List<Condition> when, List<Write> then, Duration limit)
      throws MemberFailure {
    EtcdResponse answer = call((server, reply) -> server.transact(when, then, reply), limit);
    if (answer instanceof EtcdResponse.Transacted(boolean succeeded, long revision)) {
      return new Transacted(succeeded, revision);
    }
    throw refused(answer);
  }

  @Override
  public void put(Write.Put write, Duration limit) throws MemberFailure {
    write(List.of(), List.of(write), limit);
  }

  @Override
  public long grant(long seconds, Duration limit) throws MemberFailure {
    EtcdResponse answer = call((server, reply) -> server.grant(seconds, reply), limit);
    if (answer instanceof EtcdResponse.Leased leased) {
      return leased.lease();
    }
    throw refused(answer);
  }

  @Override
  public long keepAlive(long lease, Duration limit) throws MemberFailure {
    EtcdResponse answer = call((server, reply) -> server.keepAlive(lease, reply), limit);
    return answer instanceof EtcdResponse.Leased leased ? leased.seconds() : 0;
  }

  @Override
  public long timeToLive(long lease, Duration limit) throws MemberFailure {
    EtcdResponse answer = call((server, reply) -> server.timeToLive(lease, reply), limit);
    return answer instanceof EtcdResponse.Leased leased ? leased.seconds() : -1;
  }

  private static MemberFailure refused(EtcdResponse answer) {
    return new MemberFailure(
        answer instanceof EtcdResponse.NoLease
            ? MemberFailure.Kind.LEASE_GONE
            : MemberFailure.Kind.REFUSED,
        answer.toString());
  }

  @Override
  public void follow(String prefix, Follower follower) {
    if (closed || process.isDead()) {
      return;
    }
    network.connect(
        process,
        link,
        opened -> watch(opened, prefix, follower),
        () -> watchAgain(prefix, follower));
  }

  private void watch(Connection opened, String prefix, Follower follower) {
    opened.whenLostByClient(() -> watchAgain(prefix, follower));
    opened.request(
        REQUEST_BYTES,
        () ->
            opened
                .service(EtcdServer.class)
                .watch(
                    opened,
                    prefix,
                    0,
                    change ->
                        follower.changed(
                            change.key().substring(prefix.length()), change.revision()),
                    follower::interrupted,
                    () -> {
                      opened.closeByClient();
                      watchAgain(prefix, follower);
                    }));
  }

  private void watchAgain(String prefix, Follower follower) {
    world.after(WATCH_RETRY_NANOS, () -> process.handle(() -> follow(prefix, follower)));
  }

  @Override
  public void close() {
    closed = true;
    Connection kept = connection;
    connection = null;
    if (kept != null) {
      kept.closeByClient();
    }
  }
}
