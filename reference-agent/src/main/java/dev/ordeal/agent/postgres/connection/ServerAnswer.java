package dev.ordeal.agent.postgres.connection;

import dev.ordeal.agent.cycle.ServerStatus;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.postgres.storage.WalRecords;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The status that a running server reports.
 *
 * @param recordedTimeline of a primary; on a standby that of the control file, which may be older
 * @param location the flush position of a primary
 * @param recovery empty on a primary
 * @param names {@code synchronous_standby_names}
 * @param clients the rows of {@code pg_stat_replication}, by name
 */
public record ServerAnswer(
    Instance instance,
    int recordedTimeline,
    Optional<Lsn> location,
    Optional<Recovery> recovery,
    String names,
    List<Client> clients) {
  private static final Lsn UNKNOWN_POSITION = new Lsn(0);

  /** What stays the same while the server runs. */
  public record Instance(String startTime, int version, Optional<String> systemIdentifier) {}

  /**
   * The state of a standby.
   *
   * @param timeline of the end of its WAL; only {@link StandbyPosition} knows it
   * @param received how far its WAL reaches, unless it has replayed more; empty if unknown
   * @param sizes reported if there is no received position
   */
  public record Recovery(
      Optional<Integer> timeline,
      Optional<Lsn> received,
      Replay replay,
      Receiver receiver,
      Optional<WalRecords.Sizes> sizes) {}

  /**
   * The startup process.
   *
   * @param commitTime of the last replayed transaction
   * @param paused by a user, or because a parameter is too small
   * @param waitsForWal whether a standby without a received position or a WAL receiver has replayed
   *     all that it could find
   * @param hasArchive whether {@code restore_command} is set
   */
  public record Replay(
      Optional<Lsn> position,
      Optional<String> commitTime,
      boolean paused,
      boolean waitsForWal,
      boolean hasArchive) {}

  /** The WAL receiver; its values are empty while none runs. */
  public record Receiver(boolean streams, Optional<Integer> timeline, Optional<Lsn> latestEnd) {
    public static final Receiver NONE = new Receiver(false, Optional.empty(), Optional.empty());
  }

  /** A client of a WAL sender, with the positions that it has reported. */
  public record Client(
      ServerStatus.Replica connection,
      Optional<Lsn> written,
      Optional<Lsn> flushed,
      Optional<Lsn> replayed) {}

  /** The answer of a standby with the results of {@link StandbyPosition}. */
  ServerAnswer withWal(Optional<Integer> timeline, Optional<Lsn> received) {
    return with(old -> new Recovery(timeline, received, old.replay, old.receiver, old.sizes));
  }

  ServerAnswer notStreaming() {
    return with(
        old -> new Recovery(old.timeline, old.received, old.replay, Receiver.NONE, old.sizes));
  }

  private ServerAnswer with(UnaryOperator<Recovery> change) {
    return new ServerAnswer(
        instance, recordedTimeline, location, recovery.map(change), names, clients);
  }

  public Role role() {
    return recovery.isPresent() ? Role.REPLICA : Role.PRIMARY;
  }

  /** The timeline of {@link #position}; empty if unknown. */
  public Optional<Integer> timeline() {
    return recovery.isPresent() ? recovery.get().timeline : Optional.of(recordedTimeline);
  }

  /** The timeline of the WAL receiver; empty while none runs. */
  Optional<Integer> receivedTimeline() {
    return recovery.flatMap(standby -> standby.receiver.timeline);
  }

  public boolean streaming() {
    return recovery.isPresent() && recovery.get().receiver.streams;
  }

  public boolean replayPaused() {
    return recovery.isPresent() && recovery.get().replay.paused;
  }

  public Optional<Lsn> received() {
    return recovery.flatMap(Recovery::received);
  }

  public Optional<Lsn> replayed() {
    return recovery.flatMap(standby -> standby.replay.position);
  }

  /**
   * Flush position of a primary; the greater of received and replayed on a replica. Unknown without
   * a received position: there may be WAL that is not replayed yet.
   */
  public Optional<Lsn> position() {
    if (recovery.isEmpty()) {
      return location;
    }
    return received().map(one -> replayed().filter(two -> two.compareTo(one) > 0).orElse(one));
  }

  /** Clients that report a flush position; one that only reads the timeline history never does. */
  public List<Server.Standby> standbys() {
    List<Server.Standby> standbys = new ArrayList<>();
    for (Client each : clients) {
      each.flushed.ifPresent(flushed ->
          standbys.add(
              new Server.Standby(
                  each.connection.applicationName(),
                  each.connection.state(),
                  each.connection.syncState(),
                  each.written.orElse(UNKNOWN_POSITION),
                  flushed,
                  each.replayed.orElse(UNKNOWN_POSITION))));
    }
    return standbys;
  }

  public ServerStatus status() {
    return new ServerStatus(
        instance.startTime,
        instance.version,
        role(),
        timeline().orElse(recordedTimeline),
        new ServerStatus.Wal(
            location,
            received(),
            replayed(),
            recovery.flatMap(standby -> standby.replay.commitTime),
            replayPaused(),
            recovery.flatMap(standby -> standby.receiver.latestEnd)),
        replicationState(),
        clients.stream().map(Client::connection).toList());
  }

  private Optional<String> replicationState() {
    return streaming()
        ? Optional.of("streaming")
        : recovery.filter(standby -> standby.replay.hasArchive).map(_ -> "in archive recovery");
  }
}
