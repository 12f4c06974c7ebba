package dev.ordeal.agent.policy.model;

import dev.ordeal.names.Lsn;
import dev.ordeal.names.Role;
import java.util.List;
import java.util.Optional;

/**
 * The last known state of this agent's server.
 *
 * @param state as Patroni names it
 * @param role as the server reports it; absent while it does not answer, except for a primary that
 *     only refuses the agent's login
 */
public record Server(
    ServerState state, Optional<Role> role, Data data, Wal wal, Replication replication) {

  /**
   * Its data directory.
   *
   * @param directory whether it can be started
   * @param cleanlyStopped whether the last stop was clean, by the control file
   * @param standbySignal whether it would start as a replica
   * @param diskFull whether there is no space for another WAL segment, or for as much data
   */
  public record Data(
      DataDirectory directory,
      Optional<String> systemIdentifier,
      boolean cleanlyStopped,
      boolean standbySignal,
      boolean diskFull) {}

  /**
   * Its timeline and WAL positions.
   *
   * @param timeline of the server, or, while it is down, of its control file
   * @param position flushed on a primary; on a replica the greater of received and replayed, empty
   *     while the end of its WAL is unknown; while it is down, the end of its last checkpoint
   * @param received by a replica, also before its last start
   * @param replayed by a replica
   * @param ancestors where the earlier timelines of a running replica ended; none if unknown
   */
  public record Wal(
      Optional<Integer> timeline,
      Optional<Lsn> position,
      Optional<Lsn> received,
      Optional<Lsn> replayed,
      List<HistoryLine> ancestors) {
    public Wal(
        Optional<Integer> timeline,
        Optional<Lsn> position,
        Optional<Lsn> received,
        Optional<Lsn> replayed) {
      this(timeline, position, received, replayed, List.of());
    }
  }

  /**
   * Where its WAL comes from and goes to.
   *
   * @param upstream configured upstream of a replica
   * @param streaming whether its WAL receiver streams now
   * @param standbys replicas that stream from this server
   * @param synchronousNames {@code synchronous_standby_names} as a session shows it
   * @param namesEffectiveAt the WAL position after which all commits wait accordingly; empty until
   *     the server processes have been seen to reload
   */
  public record Replication(
      Optional<Upstream> upstream,
      boolean streaming,
      List<Standby> standbys,
      String synchronousNames,
      Optional<Lsn> namesEffectiveAt) {
    /** With names that are not known to be in effect. */
    public Replication(
        Optional<Upstream> upstream,
        boolean streaming,
        List<Standby> standbys,
        String synchronousNames) {
      this(upstream, streaming, standbys, synchronousNames, Optional.empty());
    }

    public Replication {
      standbys = List.copyOf(standbys);
    }

    private Replication promoted() {
      return new Replication(upstream, false, standbys, synchronousNames);
    }
  }

  /** State of the data directory. */
  public enum DataDirectory {
    EMPTY,
    VALID,
    /** Left by an interrupted copy or rewind. */
    UNFINISHED,
    BROKEN;

    /** Whether it has nothing that a copy could destroy. */
    public boolean isWithoutData() {
      return this == EMPTY || this == UNFINISHED;
    }
  }

  /**
   * A row of {@code pg_stat_replication}.
   *
   * @param name application_name
   * @param state {@code streaming}, {@code catchup} and so on
   * @param syncState {@code sync}, {@code quorum}, {@code potential} or {@code async}
   */
  public record Standby(
      String name, String state, String syncState, Lsn written, Lsn flushed, Lsn replayed) {
    public boolean isStreaming() {
      return state.equals("streaming");
    }

    /** Whether it has the plain or the marked name of {@code member}. */
    public boolean isOf(String member) {
      return StandbyName.isOf(name, member);
    }
  }

  /** Whether the server needs a copy before it can start. */
  public boolean isWithoutData() {
    return data.directory.isWithoutData();
  }

  public boolean isRunning() {
    return state == ServerState.RUNNING;
  }

  /** This state after a promotion; values not reported since stay. */
  public Server promoted() {
    return new Server(state, Optional.of(Role.PRIMARY), data, wal, replication.promoted());
  }

  /** This state in maintenance mode, where a crashed server counts as stopped by an operator. */
  public Server underMaintenance() {
    return state == ServerState.CRASHED
        ? new Server(ServerState.STOPPED, role, data, wal, replication)
        : this;
  }

  public boolean isPrimary() {
    return isRunning() && role.filter(Role.PRIMARY::equals).isPresent();
  }

  /**
   * As {@link #isPrimary}, or known from its files to be one. Such a server counts as starting,
   * since the agent knows nothing else about it.
   */
  public boolean acceptsWrites() {
    return isPrimary() || (state == ServerState.STARTING && role.equals(Optional.of(Role.PRIMARY)));
  }

  /**
   * Whether the server accepts writes, or will without another decision of the agent: one that was
   * started as a primary and has not answered yet.
   */
  public boolean mayTakeWrites() {
    return isPrimary() || (state == ServerState.STARTING && !data.standbySignal);
  }

  public boolean isReplica() {
    return isRunning() && role.filter(Role.REPLICA::equals).isPresent();
  }

  /** Whether no process of the server runs. */
  public boolean isDown() {
    return switch (state) {
      case STOPPED, CRASHED, START_FAILED, INITDB_FAILED, CUSTOM_BOOTSTRAP_FAILED -> true;
      default -> false;
    };
  }
}
