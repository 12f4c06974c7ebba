package dev.ordeal.simulation.postgres;

import dev.ordeal.agent.configuration.SettingRow;
import dev.ordeal.agent.cycle.ServerStatus;
import dev.ordeal.agent.postgres.connection.ServerAnswer;
import dev.ordeal.agent.postgres.connection.SyncRepProcess;
import dev.ordeal.agent.postgres.control.LocalQueries;
import dev.ordeal.agent.postgres.slots.PhysicalSlots;
import dev.ordeal.agent.postgres.storage.WalRecords;
import dev.ordeal.names.Lsn;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the system views and functions of a running server show. */
public final class SystemViews {
  private static final int VERSION = 170_000;
  private static final WalRecords.Sizes SIZES =
      new WalRecords.Sizes(WriteAheadLog.SEGMENT_BYTES, 8192);
  private static final List<String> NEED_RESTART =
      List.of(
          "max_connections",
          "max_locks_per_transaction",
          "max_prepared_transactions",
          "max_replication_slots",
          "max_wal_senders",
          "max_worker_processes",
          "shared_buffers",
          "wal_level",
          "wal_log_hints");

  private final Instance instance;
  private final SimulatedDataDirectory data;

  SystemViews(Instance instance, SimulatedDataDirectory data) {
    this.instance = instance;
    this.data = data;
  }

  public ServerAnswer status() {
    boolean isPrimary = instance.isPrimary();
    return new ServerAnswer(
        new ServerAnswer.Instance(
            "2026-01-01 00:00:00." + instance.startedAt() / 1000 + "+00:00",
            VERSION,
            Optional.of(data.systemIdentifier)),
        isPrimary ? data.timelines.current() : data.replayedTimeline(),
        isPrimary ? Optional.of(new Lsn(data.flushed)) : Optional.empty(),
        isPrimary ? Optional.empty() : Optional.of(recovery()),
        instance.synchronous().names(),
        clients());
  }

  private ServerAnswer.Recovery recovery() {
    Optional<Lsn> received =
        instance.receiver().hasStarted() ? Optional.of(new Lsn(data.flushed)) : Optional.empty();
    return new ServerAnswer.Recovery(
        Optional.empty(),
        received,
        new ServerAnswer.Replay(
            Optional.of(new Lsn(data.replayedTo())),
            Optional.empty(),
            isReplayPaused(),
            received.isEmpty() && instance.replay().isOutOfWal(),
            data.files().restores()),
        instance
            .receiver()
            .timeline()
            .map(timeline -> new ServerAnswer.Receiver(true, Optional.of(timeline), received))
            .orElse(ServerAnswer.Receiver.NONE),
        Optional.of(SIZES));
  }

  private List<ServerAnswer.Client> clients() {
    List<ServerAnswer.Client> clients = new ArrayList<>();
    for (WalSender sender : instance.senders().all()) {
      clients.add(client(sender, sender.streams(), Optional.of(new Lsn(sender.replayed()))));
    }
    for (Receiver foreign : instance.synchronous().foreign()) {
      clients.add(client(foreign, true, Optional.empty()));
    }
    clients.sort(Comparator.comparing(client -> client.connection().applicationName()));
    return clients;
  }

  private ServerAnswer.Client client(Receiver receiver, boolean streams, Optional<Lsn> replayed) {
    Optional<Lsn> flushed = Optional.of(new Lsn(receiver.flushed()));
    return new ServerAnswer.Client(
        new ServerStatus.Replica(
            "replicator",
            receiver.name(),
            Optional.of(receiver.name()),
            streams ? "streaming" : "catchup",
            instance.synchronous().state(receiver),
            instance.synchronous().priority(receiver)),
        flushed,
        flushed,
        replayed);
  }

  /** All WAL senders reload together, so one row stands for them. */
  public List<SyncRepProcess> syncRepProcesses() {
    boolean asleep = !instance.postmaster().isReloading();
    Checkpointer checkpointer = instance.checkpointer();
    return List.of(
        new SyncRepProcess.Checkpointer(
            asleep && checkpointer.isAsleep(), new Lsn(checkpointer.completed())),
        new SyncRepProcess.Sender(0, asleep, new Lsn(0), new Lsn(0)));
  }

  public boolean isReplayPaused() {
    return instance.replay().isPaused();
  }

  public boolean pausesWithoutUpstream() {
    return isReplayPaused() && !instance.receiver().hasSource() && !instance.receiver().runs();
  }

  public boolean sleepsWithoutUpstream() {
    return !instance.isPrimary()
        && !instance.isPromoting()
        && !instance.receiver().hasSource()
        && instance.replay().isOutOfWal()
        && !instance.replay().isIdle();
  }

  public List<LocalQueries.SenderActivity> senderActivity() {
    return instance.senders().activity();
  }

  /** Differs after each reload. */
  public String loadedAt() {
    return Long.toString(instance.loadedAt());
  }

  /** Only the parameters that need a restart; their values are compared as text. */
  public List<SettingRow> settings() {
    List<SettingRow> rows = new ArrayList<>();
    for (String name : NEED_RESTART) {
      String current = instance.startedWith().getOrDefault(name, "?");
      rows.add(
          new SettingRow(
              name,
              current,
              Optional.empty(),
              "string",
              !current.equals(data.files().parameters().getOrDefault(name, current))));
    }
    return rows;
  }

  public List<PhysicalSlots.Slot> slots() {
    instance.senders().advanceSlots();
    Stream<PhysicalSlots.Slot> physical =
        data.slots().positions().entrySet().stream()
            .map(slot ->
                new PhysicalSlots.Slot(
                    slot.getKey(),
                    "physical",
                    instance.senders().use(slot.getKey()),
                    Optional.of(new Lsn(slot.getValue())),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    false,
                    false,
                    false,
                    false));
    return Stream.concat(physical, data.logicalSlots().rows().stream()).toList();
  }
}
