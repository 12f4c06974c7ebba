package dev.ordeal.simulation.etcd;

import dev.ordeal.agent.etcd.EtcdMemberApi.Condition;
import dev.ordeal.agent.etcd.EtcdMemberApi.Write;
import dev.ordeal.environment.Link;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.network.Host;
import dev.ordeal.simulation.network.LinkState;
import dev.ordeal.simulation.network.OsProcess;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A running etcd member: client requests on top of {@link Raft}. */
public final class EtcdServer implements Host.Listener {
  private static final long EXPIRY_CHECK_NANOS = 500_000_000;
  private static final int LEADERLESS_CHECKS = 3;

  /** etcd's request timeout, to which it adds two election timeouts. */
  private static final long REQUEST_NANOS = 5_000_000_000L;

  private final SimulatedEtcd cluster;
  private final int number;
  private final NodeName name;
  private final OsProcess process;
  private final EtcdDisk disk;
  private final Raft raft;
  private final Lessor lessor = new Lessor();
  private final Map<Long, Consumer<EtcdResponse>> waiting = new LinkedHashMap<>();
  private final List<Pending> pendingReads = new ArrayList<>();
  private final List<Watcher> watchers = new ArrayList<>();
  private final LinkState[] peers;
  private int leaderlessChecks;

  private record Pending(long index, Runnable then) {}

  /** A stream of changes below a prefix. */
  private record Watcher(
      Connection connection, String prefix, Consumer<KeyValues.Change> onChange, Runnable onEnd) {}

  EtcdServer(SimulatedEtcd cluster, int number, NodeName name, OsProcess process, EtcdDisk disk) {
    this.cluster = cluster;
    this.number = number;
    this.name = name;
    this.process = process;
    this.disk = disk;
    this.peers = new LinkState[cluster.size()];
    for (int i = 0; i < peers.length; i++) {
      peers[i] =
          cluster
              .network()
              .linkState(new Link(name.value(), cluster.name(i).value(), SimulatedEtcd.PEER_PORT));
    }
    this.raft =
        new Raft(
            cluster.world(),
            process,
            disk,
            number,
            cluster.size(),
            cluster.timing(),
            new Raft.Transport() {
              @Override
              public void send(int to, Consumer<Raft> arrival) {
                long wait = disk.writes.untilSent(cluster.world().nanos());
                if (wait == 0) {
                  EtcdServer.this.send(to, server -> arrival.accept(server.raft));
                } else {
                  cluster.world().after(wait, () -> process.handle(() -> send(to, arrival)));
                }
              }

              @Override
              public long fsync() {
                return disk.writes.untilWritten(cluster.world().nanos(), cluster.fsync());
              }
            },
            new Raft.Owner() {
              @Override
              public void applied(long index, RaftEntry entry) {
                EtcdServer.this.applied(index, entry);
              }

              @Override
              public void becameLeader() {
                lessor.promote(disk.keys, cluster.world().nanos(), cluster.timing().election());
              }

              @Override
              public void lostLeadership() {
                lessor.demote();
              }
            },
            cluster.random());
  }

  void start() {
    raft.start();
    revokeExpired();
    checkLeader();
  }

  /** A leader transfers its leadership first, and waits for that up to the request timeout. */
  void stop(Runnable then) {
    raft.transferLeadership();
    waitUntil(() -> !raft.isLeader(), then, then);
  }

  public NodeName name() {
    return name;
  }

  @Override
  public OsProcess process() {
    return process;
  }

  /** The leader that this member knows. */
  public java.util.Optional<NodeName> leader() {
    return raft.leader() < 0
        ? java.util.Optional.empty()
        : java.util.Optional.of(cluster.name(raft.leader()));
  }

  boolean isLeader() {
    return raft.isLeader();
  }

  @Override
  public void accept(Connection connection) {
    connection.serveBy(this);
    connection.whenLostByServer(
        () -> watchers.removeIf(watcher -> watcher.connection() == connection));
  }

  private void send(int to, Consumer<EtcdServer> arrival) {
    @Nullable EtcdServer receiver = cluster.running(to);
    if (receiver != null) {
      cluster
          .network()
          .datagram(process, receiver.process, peers[to], () -> arrival.accept(receiver));
    }
  }

  private void applied(long index, RaftEntry entry) {
    KeyValues.Applied applied = disk.keys.apply(entry.command());
    if (raft.isLeader()) {
      switch (entry.command()) {
        case EntryCommand.Grant(long lease, long seconds) ->
            lessor.refresh(lease, seconds, cluster.world().nanos());
        case EntryCommand.Revoke(long lease) -> lessor.forget(lease);
        default -> {}
      }
    }
    Consumer<EtcdResponse> waitingRequest = waiting.remove(entry.request());
    if (waitingRequest != null) {
      waitingRequest.accept(applied.answer());
    }
    for (KeyValues.Change change : applied.changes()) {
      for (Watcher watcher : watchers) {
        if (change.key().startsWith(watcher.prefix())) {
          watcher.connection().answer(200, () -> watcher.onChange().accept(change));
        }
      }
    }
    if (!pendingReads.isEmpty()) {
      List<Pending> ready = new ArrayList<>();
      pendingReads.removeIf(read -> read.index() <= index && ready.add(read));
      ready.forEach(read -> read.then().run());
    }
  }

  private void revokeExpired() {
    cluster.world().after(EXPIRY_CHECK_NANOS, () -> process.handle(this::revokeExpired));
    if (raft.isLeader()) {
      List<Long> expired = lessor.expired(cluster.world().nanos());
      if (!expired.isEmpty()) {
        raft.readIndex(confirmed -> {
          if (raft.isLeader()) {
            expired.forEach(lease -> raft.propose(new EntryCommand.Revoke(lease), 0));
          }
        });
      }
    }
  }

  /** Watches end after three election timeouts without a leader. */
  private void checkLeader() {
    cluster.world().after(cluster.timing().election(), () -> process.handle(this::checkLeader));
    leaderlessChecks = raft.leader() < 0 ? leaderlessChecks + 1 : 0;
    if (leaderlessChecks >= LEADERLESS_CHECKS) {
      List.copyOf(watchers).forEach(watcher -> watcher.connection().answer(60, watcher.onEnd()));
      watchers.clear();
    }
  }

  /** A linearizable read of everything below a prefix. */
  public void range(String prefix, Consumer<EtcdResponse> answer) {
    confirmedIndex(index -> whenApplied(index, () -> answer.accept(disk.keys.below(prefix))));
  }

  /** Gets the commit index from a confirmed leader; {@code then} never runs without one. */
  private void confirmedIndex(Consumer<Long> then) {
    int requester = number;
    withLeader(
        () -> {
          if (raft.isLeader()) {
            raft.readIndex(then);
            return;
          }
          send(
              raft.leader(),
              other -> {
                if (other.raft.isLeader()) {
                  other.raft.readIndex(index -> other.send(requester, back -> then.accept(index)));
                }
              });
        },
        () -> {});
  }

  private void whenApplied(long index, Runnable then) {
    if (disk.applied >= index) {
      then.run();
    } else {
      pendingReads.add(new Pending(index, then));
    }
  }

  /** Writes if all conditions hold. */
  public void transact(List<Condition> when, List<Write> then, Consumer<EtcdResponse> answer) {
    propose(new EntryCommand.Transact(when, then), answer);
  }

  /** Grants a lease of at least the store's minimum TTL. */
  public void grant(long seconds, Consumer<EtcdResponse> answer) {
    propose(
        new EntryCommand.Grant(
            cluster.nextLease(), Math.max(seconds, cluster.minimumLeaseSeconds())),
        answer);
  }

  /** Renews a lease at the leader, which first confirms its leadership. */
  public void keepAlive(long lease, Consumer<EtcdResponse> answer) {
    atLeader((leader, found) -> leader.renew(lease, found), answer);
  }

  /** The remaining time of a lease; the leader answers without confirming its leadership. */
  public void timeToLive(long lease, Consumer<EtcdResponse> answer) {
    atLeader((leader, found) -> found.accept(leader.remainingSeconds(lease)), answer);
  }

  private EtcdResponse remainingSeconds(long lease) {
    return disk.keys.knows(lease)
        ? new EtcdResponse.Leased(lease, lessor.remainingSeconds(lease, cluster.world().nanos()))
        : new EtcdResponse.NoLease();
  }

  /** Deletes keys. This member must be the leader. */
  void delete(List<Write> deletes) {
    raft.propose(new EntryCommand.Transact(List.of(), deletes), 0);
  }

  /** Revokes a lease early. This member must be the leader. */
  void revoke(long lease) {
    raft.propose(new EntryCommand.Revoke(lease), 0);
  }

  /** Runs {@code work} at the leader; {@code answer} gets its result at this member. */
  private void atLeader(
      BiConsumer<EtcdServer, Consumer<EtcdResponse>> work, Consumer<EtcdResponse> answer) {
    int requester = number;
    withLeader(
        () -> {
          if (raft.isLeader()) {
            work.accept(this, answer);
            return;
          }
          send(
              raft.leader(),
              other -> {
                if (other.raft.isLeader()) {
                  work.accept(other, found -> other.send(requester, back -> answer.accept(found)));
                }
              });
        },
        () -> {});
  }

  private void renew(long lease, Consumer<EtcdResponse> answer) {
    raft.readIndex(confirmed -> {
      if (!raft.isLeader()) {
        return;
      }
      if (!disk.keys.knows(lease)) {
        answer.accept(new EtcdResponse.NoLease());
        return;
      }
      long seconds = disk.keys.seconds(lease);
      lessor.refresh(lease, seconds, cluster.world().nanos());
      answer.accept(new EtcdResponse.Leased(lease, seconds));
    });
  }

  private void propose(EntryCommand command, Consumer<EtcdResponse> answer) {
    long request = cluster.nextRequest();
    waiting.put(request, answer);
    withLeader(
        () -> {
          if (raft.isLeader()) {
            raft.propose(command, request);
            return;
          }
          send(
              raft.leader(),
              other -> {
                if (other.raft.isLeader()) {
                  other.raft.propose(command, request);
                }
              });
        },
        () -> {
          waiting.remove(request);
          answer.accept(new EtcdResponse.Unavailable("etcdserver: request timed out"));
        });
  }

  /** Without a leader a request waits at its member up to the request timeout. */
  private void withLeader(Runnable then, Runnable onTimeout) {
    waitUntil(() -> raft.leader() >= 0, then, onTimeout);
  }

  private void waitUntil(BooleanSupplier ready, Runnable then, Runnable onTimeout) {
    waitUntil(
        ready,
        then,
        onTimeout,
        cluster.world().nanos() + REQUEST_NANOS + 2 * cluster.timing().election());
  }

  private void waitUntil(BooleanSupplier ready, Runnable then, Runnable onTimeout, long end) {
    if (ready.getAsBoolean()) {
      then.run();
    } else if (cluster.world().nanos() >= end) {
      onTimeout.run();
    } else {
      cluster
          .world()
          .after(
              cluster.timing().heartbeat(),
              () -> process.handle(() -> waitUntil(ready, then, onTimeout, end)));
    }
  }

  /**
   * Watches the keys below {@code prefix}.
   *
   * @param from the first revision to report; 0 for changes from now on
   * @param onEnd runs at the client when the member ends the watch for lack of a leader
   */
  void watch(
      Connection connection,
      String prefix,
      long from,
      Consumer<KeyValues.Change> onChange,
      Runnable onBegin,
      Runnable onEnd) {
    if (raft.leader() < 0) {
      connection.answer(60, onEnd);
      return;
    }
    connection.answer(60, onBegin);
    if (from > 0) {
      disk.keys
          .since(prefix, from)
          .forEach(change -> connection.answer(200, () -> onChange.accept(change)));
    }
    watchers.add(new Watcher(connection, prefix, onChange, onEnd));
  }

  /** The keys as this member has applied them: a serializable read. */
  KeyValues keys() {
    return disk.keys;
  }
}
