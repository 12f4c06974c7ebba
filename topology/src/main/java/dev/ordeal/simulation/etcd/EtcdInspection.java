package dev.ordeal.simulation.etcd;

import dev.ordeal.agent.etcd.EtcdMemberApi.Write;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.Probes.LeaderKey;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.network.HostPresence;
import dev.ordeal.simulation.network.LinkState;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.simulation.store.StoreInspection;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.SimulatedWorld;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Inspects the simulated etcd cluster. */
final class EtcdInspection implements StoreInspection {
  private static final long WATCH_RETRY_NANOS = 300_000_000;
  private static final Duration ROUND_TRIP = Duration.ofNanos(300_000);

  private final SimulatedWorld world;
  private final Network network;
  private final SimulatedEtcd etcd;
  private final OsProcess judge;
  private final List<NodeName> members;

  EtcdInspection(SimulatedEtcd etcd, OsProcess judge, List<NodeName> members) {
    this.world = etcd.world();
    this.network = etcd.network();
    this.etcd = etcd;
    this.judge = judge;
    this.members = members;
  }

  @Override
  public Reach write(NodeName member, String key, String value, Duration limit) {
    Write write = new Write.Put(key, value, 0);
    Optional<EtcdResponse> answer =
        ask(member, limit, (server, reply) -> server.transact(List.of(), List.of(write), reply));
    if (answer.isEmpty()) {
      return etcd.presence(member) == HostPresence.CLOSED ? Reach.REFUSED : Reach.SILENT;
    }
    return answer.get() instanceof EtcdResponse.Transacted ? Reach.ANSWERED : Reach.FAILED;
  }

  @Override
  public Optional<Entry> read(String key, Duration limit) {
    Duration each = limit.dividedBy(members.size());
    for (NodeName member : members) {
      Optional<EtcdResponse> answer =
          ask(member, each, (server, reply) -> server.range(key, reply));
      if (answer.isPresent() && answer.get() instanceof EtcdResponse.Found found) {
        return Optional.of(new Entry(valueIn(found)));
      }
    }
    return Optional.empty();
  }

  private static Optional<String> valueIn(EtcdResponse.Found found) {
    return Optional.ofNullable(found.entries().get("")).map(entry -> entry.value());
  }

  private interface Request {
    void to(EtcdServer server, Consumer<EtcdResponse> reply);
  }

  private Optional<EtcdResponse> ask(NodeName member, Duration limit, Request request) {
    HostPresence presence = etcd.presence(member);
    if (presence != HostPresence.LISTENING) {
      world.sleep(presence == HostPresence.SILENT ? limit : ROUND_TRIP);
      return Optional.empty();
    }
    Mailbox<EtcdResponse> answers = world.mailbox();
    LinkState linkState =
        network.linkState(new Link(Network.JUDGE, member.value(), SimulatedEtcd.CLIENT_PORT));
    for (EtcdServer server : etcd.running()) {
      if (server.name().equals(member)) {
        network.datagram(
            judge,
            server.process(),
            linkState,
            () ->
                request.to(
                    server,
                    answer ->
                        network.datagram(
                            server.process(), judge, linkState, () -> answers.put(answer))));
      }
    }
    return answers.take(limit);
  }

  @Override
  public Optional<NodeName> leader(Duration limit) {
    world.sleep(ROUND_TRIP);
    for (EtcdServer server : etcd.running()) {
      Optional<NodeName> leader = server.leader();
      if (leader.isPresent()) {
        return leader;
      }
    }
    world.sleep(limit);
    return Optional.empty();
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
  private static final class KeyChanges {
    private final Mailbox<LeaderKey> changes;
    private long last = -1;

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
        new Link(Network.JUDGE, member.value(), SimulatedEtcd.CLIENT_PORT),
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
