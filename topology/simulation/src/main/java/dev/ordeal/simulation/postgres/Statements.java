package dev.ordeal.simulation.postgres;

import java.util.function.Consumer;
import java.util.function.LongPredicate;

/** Executes the statements of sessions; each is one transaction. */
final class Statements {
  private static final String PROBES = "";

  private final Instance instance;
  private final String node;
  private final SimulatedDataDirectory data;
  private final DataDisk disk;
  private final WalWriter wal;
  private final RowLocks locks = new RowLocks();
  private final HeapPages pages = new HeapPages();

  Statements(
      Instance instance, String node, SimulatedDataDirectory data, DataDisk disk, WalWriter wal) {
    this.instance = instance;
    this.node = node;
    this.data = data;
    this.disk = disk;
    this.wal = wal;
  }

  void execute(Query query, Consumer<QueryResult> done) {
    switch (query) {
      case Query.Append(String writer, long number) ->
          insert(writer, new WalChange.Append(writer, number), done);
      case Query.Probe() -> {
        if (instance.isPrimary()) {
          insert(PROBES, WalChange.Probe.ONE, done);
        } else {
          done.accept(new QueryResult.InRecovery());
        }
      }
      case Query.CreateTables() -> insert(PROBES, new WalChange.Tables(), done);
      case Query.WriteRegister(String key, long value) -> swap(key, current -> true, value, done);
      case Query.CompareAndSet(String key, long expected, long value) ->
          swap(key, current -> current == expected, value, done);
      case Query.ReadLatest(String writer) -> done.accept(done(data.tables.latest(writer)));
      case Query.ReadRegister(String key) -> done.accept(done(data.tables.register(key)));
      case Query.ReadChanges(String slot) -> {
        if (!refusesWrites(done)) {
          done.accept(data.logicalSlots().read(slot));
        }
      }
      case Query.ConfirmChanges(String slot, long position) -> {
        data.logicalSlots().advance(slot, position);
        done.accept(done(0));
      }
      case Query.View() -> done.accept(view());
      case Query.Streaming() ->
          done.accept(
              new QueryResult.Names(
                  instance.senders().all().stream()
                      .filter(WalSender::streams)
                      .map(WalSender::name)
                      .sorted()
                      .toList()));
      case Query.Rows(String writer) ->
          done.accept(new QueryResult.Numbers(data.tables.numbers(writer)));
    }
  }

  void setOrigin(String name, boolean exists) {
    wal.write(new WalChange.Origin(name, exists), () -> {});
  }

  private QueryResult done(long value) {
    return new QueryResult.Done(node, data.timelines.current(), value);
  }

  private QueryResult view() {
    boolean primary = instance.isPrimary();
    return new QueryResult.View(
        !primary,
        data.timelines.current(),
        primary ? data.flushed : data.replayedTo(),
        instance.hasCaughtUp());
  }

  private boolean refusesWrites(Consumer<QueryResult> done) {
    if (!instance.isPrimary()) {
      done.accept(
          new QueryResult.Failed("25006", "cannot execute a write in a read-only transaction"));
      return true;
    }
    return false;
  }

  private void insert(String writer, WalChange change, Consumer<QueryResult> done) {
    if (refusesWrites(done)) {
      return;
    }
    if (!pages.takeRow(writer, !disk.isFull())) {
      done.accept(
          new QueryResult.Failed("53100", "could not extend file: No space left on device"));
      return;
    }
    QueryResult inserted = done(0);
    wal.write(change, () -> done.accept(inserted));
  }

  private void swap(String key, LongPredicate expected, long value, Consumer<QueryResult> done) {
    if (refusesWrites(done)) {
      return;
    }
    locks.lock(
        key,
        () -> {
          if (!expected.test(data.tables.register(key))) {
            locks.unlock(key);
            done.accept(done(0));
            return;
          }
          QueryResult swapped = done(1);
          wal.write(
              new WalChange.SetRegister(key, value),
              () -> {
                locks.unlock(key);
                done.accept(swapped);
              });
        });
  }

  /** Drops waiting statements without an answer. */
  void abandon() {
    locks.clear();
  }
}
