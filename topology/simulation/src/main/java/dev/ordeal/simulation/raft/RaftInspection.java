package dev.ordeal.simulation.raft;

import dev.ordeal.environment.Link;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.network.HostPresence;
import dev.ordeal.simulation.network.LinkState;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.simulation.store.StoreInspection;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.SimulatedWorld;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The base for the direct requests that probes send to the members of a simulated store.
 *
 * @param <M> a running member
 */
public abstract class RaftInspection<M extends RaftMember<?, ?, M>> implements StoreInspection {
  private static final Duration ROUND_TRIP = Duration.ofNanos(300_000);

  protected final SimulatedWorld world;
  protected final Network network;
  protected final OsProcess judge;
  private final RaftCluster<?, ? extends M> cluster;

  protected RaftInspection(RaftCluster<?, ? extends M> cluster, OsProcess judge) {
    this.world = cluster.world();
    this.network = cluster.network();
    this.judge = judge;
    this.cluster = cluster;
  }

  /** Runs at a member: writes a key and answers whether that succeeded, or never answers. */
  protected abstract void writeAt(M server, String key, String value, Consumer<Boolean> answer);

  /** Runs at a member: reads a key; the answer is empty if the member refuses. */
  protected abstract void readAt(M server, String key, Consumer<Optional<Entry>> answer);

  /** The leader that a member reports. */
  protected Optional<NodeName> leaderAt(M server) {
    return server.leader();
  }

  @Override
  public final Reach write(NodeName member, String key, String value, Duration limit) {
    Optional<Boolean> answer =
        ask(member, limit, (server, reply) -> writeAt(server, key, value, reply));
    if (answer.isEmpty()) {
      return cluster.presence(member) == HostPresence.CLOSED ? Reach.REFUSED : Reach.SILENT;
    }
    return answer.get() ? Reach.ANSWERED : Reach.FAILED;
  }

  @Override
  public final Optional<Entry> read(String key, Duration limit) {
    Duration each = limit.dividedBy(cluster.members().size());
    for (NodeName member : cluster.members()) {
      Optional<Optional<Entry>> answer =
          ask(member, each, (server, reply) -> readAt(server, key, reply));
      if (answer.isPresent() && answer.get().isPresent()) {
        return answer.get();
      }
    }
    return Optional.empty();
  }

  @Override
  public final Optional<NodeName> leader(Duration limit) {
    world.sleep(ROUND_TRIP);
    for (M server : cluster.running()) {
      Optional<NodeName> leader = leaderAt(server);
      if (leader.isPresent()) {
        return leader;
      }
    }
    world.sleep(limit);
    return Optional.empty();
  }

  /** Changes with each restore from a snapshot, after which revisions are used again. */
  protected final int restores() {
    return cluster.restores();
  }

  /** The link from the probes to the client port of a member. */
  protected final Link linkTo(NodeName member) {
    return new Link(Network.JUDGE, member.value(), cluster.clientPort());
  }

  private <T> Optional<T> ask(NodeName member, Duration limit, BiConsumer<M, Consumer<T>> request) {
    HostPresence presence = cluster.presence(member);
    if (presence != HostPresence.LISTENING) {
      world.sleep(presence == HostPresence.SILENT ? limit : ROUND_TRIP);
      return Optional.empty();
    }
    Mailbox<T> answers = world.mailbox();
    LinkState linkState = network.linkState(linkTo(member));
    for (M server : cluster.running()) {
      if (server.name().equals(member)) {
        network.datagram(
            judge,
            server.process(),
            linkState,
            () ->
                request.accept(
                    server,
                    answer ->
                        network.datagram(
                            server.process(), judge, linkState, () -> answers.put(answer))));
      }
    }
    return answers.take(limit);
  }
}
