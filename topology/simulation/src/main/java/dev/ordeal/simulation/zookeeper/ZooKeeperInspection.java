package dev.ordeal.simulation.zookeeper;

import dev.ordeal.environment.running.Probes.LeaderKey;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.simulation.raft.RaftInspection;
import dev.ordeal.world.Mailbox;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Inspects the simulated ZooKeeper ensemble. Single requests need no session. */
final class ZooKeeperInspection extends RaftInspection<ZooKeeperServer> {
  private static final long WATCH_RETRY_NANOS = 100_000_000;
  private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(6);

  private final List<NodeName> members;

  ZooKeeperInspection(SimulatedZooKeeper cluster, OsProcess judge) {
    super(cluster, judge);
    this.members = cluster.members();
  }

  @Override
  protected void writeAt(
      ZooKeeperServer server, String key, String value, Consumer<Boolean> answer) {
    server
        .serving()
        .ifPresentOrElse(
            role ->
                role.submit(
                    new LoggedTransaction.Put(key, value),
                    response -> answer.accept(response instanceof Response.Transacted)),
            () -> answer.accept(false));
  }

  /** Reads after a {@code sync}, which a deposed leader answers until it steps down. */
  @Override
  protected void readAt(ZooKeeperServer server, String key, Consumer<Optional<Entry>> answer) {
    Runnable read =
        () ->
            answer.accept(
                Optional.of(new Entry(server.tree().at(key).map(at -> at.node().data()))));
    server
        .serving()
        .ifPresentOrElse(role -> role.sync(read), () -> answer.accept(Optional.empty()));
  }

  @Override
  protected Optional<NodeName> leaderAt(ZooKeeperServer server) {
    return server.serving().flatMap(_ -> server.leader());
  }

  /** Watches all members. An event has no data, so changes before the next read are merged. */
  @Override
  public Mailbox<LeaderKey> watch(String key) {
    Mailbox<LeaderKey> changes = world.mailbox();
    KeyChanges keyChanges = new KeyChanges(changes);
    members.forEach(member -> follow(member, key, keyChanges));
    return changes;
  }

  private void follow(NodeName member, String key, KeyChanges keyChanges) {
    Runnable again =
        () ->
            world.after(
                WATCH_RETRY_NANOS, () -> judge.handle(() -> follow(member, key, keyChanges)));
    network.connect(judge, linkTo(member), opened -> watch(opened, key, keyChanges, again), again);
  }

  private void watch(Connection opened, String key, KeyChanges keyChanges, Runnable onEnd) {
    ClientConnection client = new ClientConnection(world, opened, onEnd);
    Runnable read =
        () ->
            client.send(
                (member, answer) -> member.stat(key, answer),
                response -> keyChanges.offer((Response.Stat) response));
    client.send(
        (member, answer) -> member.open(SESSION_TIMEOUT, answer),
        _ -> client.send(client.watch(key, _ -> read.run()), _ -> read.run()));
  }

  /** Merges what the members report, and drops what is older than the last report. */
  private final class KeyChanges {
    private final Mailbox<LeaderKey> changes;
    private Optional<DataTree.Stored> last = Optional.empty();
    private long zxid = -1;
    private int restores = restores();

    KeyChanges(Mailbox<LeaderKey> changes) {
      this.changes = changes;
    }

    void offer(Response.Stat stat) {
      if (restores != restores()) {
        restores = restores();
        zxid = -1;
      }
      if (stat.zxid() <= zxid) {
        return;
      }
      Optional<DataTree.Stored> now = stat.stored();
      if (zxid < 0 || !holder(now).equals(holder(last))) {
        if (now.isPresent() && last.isPresent() && now.get().created() != last.get().created()) {
          // Another node of the same name: the key was free in between.
          changes.put(new LeaderKey(Optional.empty(), now.get().created() - 1));
        }
        changes.put(
            new LeaderKey(holder(now), now.map(at -> at.node().modified()).orElse(stat.zxid())));
      }
      last = now;
      zxid = stat.zxid();
    }

    private static Optional<NodeName> holder(Optional<DataTree.Stored> stored) {
      return stored.map(at -> new NodeName(at.node().data()));
    }
  }
}
