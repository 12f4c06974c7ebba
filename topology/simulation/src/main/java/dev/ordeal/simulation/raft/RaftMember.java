package dev.ordeal.simulation.raft;

import dev.ordeal.environment.Link;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.network.Host;
import dev.ordeal.simulation.network.LinkState;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.simulation.raft.RaftSettings.SlowDiskEffect;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A running member of a store. A subclass holds the state, applies the commands of the log to it,
 * and serves clients. The state lives in memory: a member that starts applies its log again.
 *
 * @param <C> the commands in the log
 * @param <R> the result of a command
 * @param <M> the subclass
 */
public abstract class RaftMember<C, R, M extends RaftMember<C, R, M>> implements Host.Listener {
  private final RaftCluster<C, M> cluster;
  private final NodeName name;
  private final int number;
  private final OsProcess process;
  private final RaftDisk<C> disk;
  private final Raft<C> raft;
  private final List<LinkState> peers;
  private final Map<Long, Consumer<R>> waiting = new LinkedHashMap<>();
  private final List<Pending> pendingReads = new ArrayList<>();

  private record Pending(long index, Runnable then) {}

  protected RaftMember(RaftCluster<C, M> cluster, NodeName name, OsProcess process) {
    this.cluster = cluster;
    this.name = name;
    this.number = cluster.indexOf(name);
    this.process = process;
    this.disk = cluster.disk(name);
    this.peers =
        cluster.members().stream()
            .map(peer -> new Link(name.value(), peer.value(), cluster.peerPort()))
            .map(cluster.network()::linkState)
            .toList();
    this.raft =
        new Raft<>(
            cluster.world(),
            process,
            disk,
            number,
            peers.size(),
            cluster.settings(),
            new Surroundings(),
            cluster.random());
  }

  /**
   * Applies a committed command to the state. It is also called for the old entries before the
   * member starts, and its result must depend on the log alone.
   */
  protected abstract R apply(long index, C command);

  /** Called for each newly committed command, after its proposer has been answered. */
  protected void applied(C command, R result) {}

  /** Called when the member begins to accept connections. */
  protected void started() {}

  /** Called when the member is elected; it may not have applied all committed entries yet. */
  protected void becameLeader() {}

  /** Called when the member has applied the first entry of its own term, and so all before it. */
  protected void establishedLeadership() {}

  protected void lostLeadership() {}

  /** Called when {@link #leader} has changed, in the middle of a step of the log. */
  protected void leaderChanged() {}

  /** Prepares a graceful stop; {@code then} ends the process. */
  protected void stop(Runnable then) {
    then.run();
  }

  public final NodeName name() {
    return name;
  }

  @Override
  public final OsProcess process() {
    return process;
  }

  public final boolean isLeader() {
    return raft.isLeader();
  }

  /** The leader that this member knows. */
  public final Optional<NodeName> leader() {
    return raft.leader() < 0 ? Optional.empty() : Optional.of(cluster.members().get(raft.leader()));
  }

  /** The index of the last entry that this member has applied. */
  public final long appliedIndex() {
    return disk.applied;
  }

  /** The index of the last entry of this member's log. */
  public final long lastIndex() {
    return disk.last();
  }

  /** The index of the last entry that a follower has acknowledged to this leader. */
  public final long acknowledgedBy(NodeName follower) {
    return raft.acknowledged(cluster.indexOf(follower));
  }

  public final long now() {
    return cluster.world().nanos();
  }

  /** Runs {@code work} in this process after {@code nanos}. */
  public final void after(long nanos, Runnable work) {
    cluster.world().after(nanos, () -> process.handle(work));
  }

  /** Appends a command whose result nobody awaits. This member must be the leader. */
  public final void append(C command) {
    append(command, 0);
  }

  /**
   * Appends a command; {@code answer} runs when this member applies it, which may be never. This
   * member must be the leader.
   */
  public final void append(C command, Consumer<R> answer) {
    append(command, await(answer));
  }

  private void append(C command, long request) {
    if (!slowDiskDelays(SlowDiskEffect.NEW_ENTRIES) || disk.writes.extraNanos() == 0) {
      raft.propose(command, request);
      return;
    }
    after(
        disk.writes.untilWritten(now(), cluster.fsync()),
        () -> {
          if (isLeader()) {
            raft.propose(command, request);
          }
        });
  }

  private boolean slowDiskDelays(SlowDiskEffect effect) {
    return cluster.settings().slowDisk() == effect;
  }

  /**
   * Sends a command to the leader; {@code answer} runs when this member applies it, which may be
   * never. {@code onTimeout} runs instead if no leader is known within {@code limit}.
   */
  protected final void propose(C command, long limit, Consumer<R> answer, Runnable onTimeout) {
    long request = await(answer);
    withLeader(
        limit,
        () -> toLeader(leader -> base(leader).raft.propose(command, request)),
        () -> {
          waiting.remove(request);
          onTimeout.run();
        });
  }

  private long await(Consumer<R> answer) {
    long request = cluster.nextRequest();
    waiting.put(request, answer);
    return request;
  }

  /**
   * Calls {@code then} with the commit index once a majority has confirmed that this member is
   * still the leader; never if it is not.
   */
  protected final void confirmLeadership(Consumer<Long> then) {
    raft.readIndex(then);
  }

  /**
   * Runs {@code work} at the member that this one takes for the leader; {@code answer} gets its
   * result at this member. There is no answer if a message is lost or that member leads no more.
   * {@code onTimeout} runs if no leader is known within {@code limit}.
   */
  protected final <T> void atLeader(
      long limit, BiConsumer<M, Consumer<T>> work, Consumer<T> answer, Runnable onTimeout) {
    withLeader(
        limit,
        () ->
            toLeader(leader ->
                work.accept(
                    leader,
                    base(leader) == this
                        ? answer
                        : found -> base(leader).send(number, _ -> answer.accept(found)))),
        onTimeout);
  }

  private void toLeader(Consumer<M> work) {
    if (raft.isLeader()) {
      cluster.server(number).ifPresent(work);
      return;
    }
    send(
        raft.leader(),
        other -> {
          if (other.isLeader()) {
            work.accept(other);
          }
        });
  }

  private void withLeader(long limit, Runnable then, Runnable onTimeout) {
    waitUntil(() -> raft.leader() >= 0, limit, then, onTimeout);
  }

  /** Runs {@code then} as soon as this member has applied the entry {@code index}. */
  public final void whenApplied(long index, Runnable then) {
    if (disk.applied >= index) {
      then.run();
    } else {
      pendingReads.add(new Pending(index, then));
    }
  }

  /** Tests {@code ready} once in a heartbeat interval, for {@code limit} at most. */
  protected final void waitUntil(
      BooleanSupplier ready, long limit, Runnable then, Runnable onTimeout) {
    poll(ready, now() + limit, then, onTimeout);
  }

  private void poll(BooleanSupplier ready, long end, Runnable then, Runnable onTimeout) {
    if (ready.getAsBoolean()) {
      then.run();
    } else if (now() >= end) {
      onTimeout.run();
    } else {
      after(cluster.settings().heartbeat(), () -> poll(ready, end, then, onTimeout));
    }
  }

  /** Hands the leadership to another member, if this one has it; {@code then} runs in any case. */
  protected final void transferLeadership(long limit, Runnable then) {
    raft.transferLeadership();
    waitUntil(() -> !raft.isLeader(), limit, then, then);
  }

  /** Gives up the leader, or the leadership, before the election timeout. */
  protected final void forgetLeader() {
    raft.forgetLeader();
  }

  /** Starts an election before the election timeout. This member must know no leader. */
  protected final void startElection() {
    raft.startElection();
  }

  final void replay() {
    for (long index = 1; index <= disk.applied; index++) {
      C command = disk.at(index).command();
      if (command != null) {
        apply(index, command);
      }
    }
  }

  final void start() {
    raft.start();
    started();
  }

  private void send(int to, Consumer<M> arrival) {
    cluster
        .server(to)
        .ifPresent(receiver ->
            cluster
                .network()
                .datagram(
                    process, receiver.process(), peers.get(to), () -> arrival.accept(receiver)));
  }

  /** Private members cannot be reached through a type variable. */
  private RaftMember<C, R, M> base(M member) {
    return member;
  }

  /** Connects {@link Raft} to the network, the disk and the state. */
  private final class Surroundings implements Raft.Owner<C> {
    @Override
    public void send(int to, Consumer<Raft<C>> arrival) {
      long wait = slowDiskDelays(SlowDiskEffect.ALL_MESSAGES) ? disk.writes.untilSent(now()) : 0;
      if (wait == 0) {
        RaftMember.this.send(to, other -> arrival.accept(base(other).raft));
      } else {
        after(wait, () -> send(to, arrival));
      }
    }

    @Override
    public long fsync() {
      return disk.writes.untilWritten(now(), cluster.fsync());
    }

    @Override
    public void committed(long index, RaftEntry<C> entry) {
      C command = entry.command();
      if (command != null) {
        R result = apply(index, command);
        Consumer<R> proposer = waiting.remove(entry.request());
        if (proposer != null) {
          proposer.accept(result);
        }
        applied(command, result);
      } else if (raft.isLeader() && entry.term() == disk.term) {
        establishedLeadership();
      }
      if (!pendingReads.isEmpty()) {
        List<Pending> ready = new ArrayList<>();
        pendingReads.removeIf(read -> read.index() <= index && ready.add(read));
        ready.forEach(read -> read.then().run());
      }
    }

    @Override
    public void becameLeader() {
      RaftMember.this.becameLeader();
    }

    @Override
    public void lostLeadership() {
      RaftMember.this.lostLeadership();
    }

    @Override
    public void leaderChanged() {
      RaftMember.this.leaderChanged();
    }
  }
}
