package dev.ordeal.simulation.etcd;

import dev.ordeal.agent.etcd.EtcdMemberApi.Write;
import dev.ordeal.environment.running.Probes.LeaderKey;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.simulation.raft.RaftInspection;
import dev.ordeal.world.Mailbox;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Inspects the simulated etcd cluster. */
final class EtcdInspection extends RaftInspection<EtcdServer> {
  private static final long WATCH_RETRY_NANOS = 300_000_000;

  private final List<NodeName> members;

  EtcdInspection(SimulatedEtcd etcd, OsProcess judge) {
    super(etcd, judge);
    this.members = etcd.members();
  }

  @Override
  protected void writeAt(EtcdServer server, String key, String value, Consumer<Boolean> answer) {
    server.transact(
        List.of(),
        List.of(new Write.Put(key, value, 0)),
        response -> answer.accept(response instanceof EtcdResponse.Transacted));
  }

  @Override
  protected void readAt(EtcdServer server, String key, Consumer<Optional<Entry>> answer) {
    server.range(
        key,
        response ->
            answer.accept(
                response instanceof EtcdResponse.Found found
                    ? Optional.of(new Entry(valueIn(found)))
                    : Optional.empty()));
  }

  private static Optional<String> valueIn(EtcdResponse.Found found) {
    return Optional.ofNullable(found.entries().get("")).map(entry -> entry.value());
  }

  /** Watches all members, each from the last revision that any of them reported. */
  @Override
  public Mailbox<LeaderKey> watch(String key) {
    Mailbox<LeaderKey> changes = world.mailbox();
    KeyChanges keyChanges = new KeyChanges(changes);
    members.forEach(member -> follow(member, key, keyChanges));
    return changes;
  }

  /** Merges the changes from all members and drops duplicates by their revision. */
  private final class KeyChanges {
    private final Mailbox<LeaderKey> changes;
    private long last = -1;
    private int restores = restores();

    KeyChanges(Mailbox<LeaderKey> changes) {
      this.changes = changes;
    }

    void offer(Optional<String> value, long revision) {
      if (revision > last) {
        last = revision;
        changes.put(new LeaderKey(value.map(NodeName::new), revision));
      }
    }

    boolean hasValue() {
      if (restores != restores()) {
        restores = restores();
        last = -1;
      }
      return last >= 0;
    }

    /** The first revision not yet reported; 0 before the first change. */
    long next() {
      return hasValue() ? last + 1 : 0;
    }
  }

  private void follow(NodeName member, String key, KeyChanges keyChanges) {
    network.connect(
        judge,
        linkTo(member),
        opened -> watch(opened, member, key, keyChanges),
        () -> watchAgain(member, key, keyChanges));
  }

  private void watch(Connection opened, NodeName member, String key, KeyChanges keyChanges) {
    opened.whenLostByClient(() -> watchAgain(member, key, keyChanges));
    opened.request(
        100,
        () -> {
          EtcdServer server = opened.service(EtcdServer.class);
          server.watch(
              opened,
              key,
              keyChanges.next(),
              change -> keyChanges.offer(change.value(), change.revision()),
              () -> readFirstValue(opened, server, key, keyChanges),
              () -> {
                opened.closeByClient();
                watchAgain(member, key, keyChanges);
              });
        });
  }

  private void readFirstValue(
      Connection opened, EtcdServer server, String key, KeyChanges keyChanges) {
    if (!keyChanges.hasValue()) {
      opened.request(
          100,
          () ->
              server.range(
                  key,
                  answer ->
                      opened.answer(
                          100,
                          () -> {
                            if (answer instanceof EtcdResponse.Found found
                                && !keyChanges.hasValue()) {
                              keyChanges.offer(valueIn(found), found.revision());
                            }
                          })));
    }
  }

  private void watchAgain(NodeName member, String key, KeyChanges keyChanges) {
    world.after(WATCH_RETRY_NANOS, () -> judge.handle(() -> follow(member, key, keyChanges)));
  }
}
