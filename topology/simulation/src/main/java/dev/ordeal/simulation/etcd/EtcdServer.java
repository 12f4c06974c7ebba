package dev.ordeal.simulation.etcd;

import dev.ordeal.agent.etcd.EtcdMemberApi.Condition;
import dev.ordeal.agent.etcd.EtcdMemberApi.Write;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.simulation.raft.RaftMember;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** A running etcd member: client requests on top of the replicated log. */
public final class EtcdServer extends RaftMember<EntryCommand, KeyValues.Applied, EtcdServer> {
  private static final long EXPIRY_CHECK_NANOS = 500_000_000;
  private static final int LEADERLESS_CHECKS = 3;

  /** etcd's request timeout, to which it adds two election timeouts. */
  private static final long REQUEST_NANOS = 5_000_000_000L;

  private final SimulatedEtcd cluster;
  private final long requestLimit;
  private final KeyValues keys = new KeyValues();
  private final Lessor lessor = new Lessor();
  private final List<Watcher> watchers = new ArrayList<>();
  private int leaderlessChecks;

  /** A stream of changes below a prefix. */
  private record Watcher(
      Connection connection, String prefix, Consumer<KeyValues.Change> onChange, Runnable onEnd) {}

  EtcdServer(SimulatedEtcd cluster, NodeName name, OsProcess process) {
    super(cluster, name, process);
    this.cluster = cluster;
    this.requestLimit = REQUEST_NANOS + 2 * cluster.settings().election();
  }

  @Override
  protected void started() {
    revokeExpired();
    checkLeader();
  }

  /** A leader transfers its leadership first, and waits for that up to the request timeout. */
  @Override
  protected void stop(Runnable then) {
    transferLeadership(requestLimit, then);
  }

  @Override
  protected void becameLeader() {
    lessor.promote(keys, now(), cluster.settings().election());
  }

  @Override
  protected void lostLeadership() {
    lessor.demote();
  }

  @Override
  public void accept(Connection connection) {
    connection.serveBy(this);
    connection.whenLostByServer(
        () -> watchers.removeIf(watcher -> watcher.connection() == connection));
  }

  @Override
  protected KeyValues.Applied apply(long index, EntryCommand command) {
    return keys.apply(command);
  }

  @Override
  protected void applied(EntryCommand command, KeyValues.Applied applied) {
    if (isLeader()) {
      switch (command) {
        case EntryCommand.Grant(long lease, long seconds) -> lessor.refresh(lease, seconds, now());
        case EntryCommand.Revoke(long lease) -> lessor.forget(lease);
        default -> {}
      }
    }
    for (KeyValues.Change change : applied.changes()) {
      for (Watcher watcher : watchers) {
        if (change.key().startsWith(watcher.prefix())) {
          watcher.connection().answer(200, () -> watcher.onChange().accept(change));
        }
      }
    }
  }

  private void revokeExpired() {
    after(EXPIRY_CHECK_NANOS, this::revokeExpired);
    if (isLeader()) {
      List<Long> expired = lessor.expired(now());
      if (!expired.isEmpty()) {
        confirmLeadership(confirmed -> {
          if (isLeader()) {
            expired.forEach(lease -> append(new EntryCommand.Revoke(lease)));
          }
        });
      }
    }
  }

  /** Watches end after three election timeouts without a leader. */
  private void checkLeader() {
    after(cluster.settings().election(), this::checkLeader);
    leaderlessChecks = leader().isEmpty() ? leaderlessChecks + 1 : 0;
    if (leaderlessChecks >= LEADERLESS_CHECKS) {
      List.copyOf(watchers).forEach(watcher -> watcher.connection().answer(60, watcher.onEnd()));
      watchers.clear();
    }
  }

  /** A linearizable read of everything below a prefix. */
  public void range(String prefix, Consumer<EtcdResponse> answer) {
    this.<Long>atLeader(
        EtcdServer::confirmLeadership,
        index -> whenApplied(index, () -> answer.accept(keys.below(prefix))));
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
    return keys.knows(lease)
        ? new EtcdResponse.Leased(lease, lessor.remainingSeconds(lease, now()))
        : new EtcdResponse.NoLease();
  }

  /** Without a leader a request waits at its member up to the request timeout. */
  private <T> void atLeader(BiConsumer<EtcdServer, Consumer<T>> work, Consumer<T> answer) {
    atLeader(requestLimit, work, answer, () -> {});
  }

  private void renew(long lease, Consumer<EtcdResponse> answer) {
    confirmLeadership(confirmed -> {
      if (!isLeader()) {
        return;
      }
      if (!keys.knows(lease)) {
        answer.accept(new EtcdResponse.NoLease());
        return;
      }
      if (lessor.hasExpired(lease, now())) {
        waitUntil(
            () -> !keys.knows(lease),
            requestLimit,
            () -> answer.accept(new EtcdResponse.NoLease()),
            () -> {});
        return;
      }
      long seconds = keys.seconds(lease);
      lessor.refresh(lease, seconds, now());
      answer.accept(new EtcdResponse.Leased(lease, seconds));
    });
  }

  private void propose(EntryCommand command, Consumer<EtcdResponse> answer) {
    propose(
        command,
        requestLimit,
        applied -> answer.accept(applied.answer()),
        () -> answer.accept(new EtcdResponse.Unavailable("etcdserver: request timed out")));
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
    if (leader().isEmpty()) {
      connection.answer(60, onEnd);
      return;
    }
    connection.answer(60, onBegin);
    if (from > 0) {
      keys.since(prefix, from)
          .forEach(change -> connection.answer(200, () -> onChange.accept(change)));
    }
    watchers.add(new Watcher(connection, prefix, onChange, onEnd));
  }

  /** The keys as this member has applied them: a serializable read. */
  KeyValues keys() {
    return keys;
  }
}
