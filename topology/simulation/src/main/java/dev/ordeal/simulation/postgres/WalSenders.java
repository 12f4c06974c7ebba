package dev.ordeal.simulation.postgres;

import dev.ordeal.agent.postgres.control.LocalQueries;
import dev.ordeal.simulation.network.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** The walsenders of a server: one for each standby that streams from it. */
final class WalSenders {
  private final SimulatedPostmaster postmaster;
  private final SimulatedDataDirectory data;
  private final Runnable onAdvance;
  private final BooleanSupplier isAwaited;
  private final List<WalSender> all = new ArrayList<>();
  private final SortedMap<String, Long> probes = new TreeMap<>();

  /**
   * @param onAdvance runs when a standby disconnects, or reports its positions while {@code
   *     isAwaited} is true
   */
  WalSenders(
      SimulatedPostmaster postmaster,
      SimulatedDataDirectory data,
      Runnable onAdvance,
      BooleanSupplier isAwaited) {
    this.postmaster = postmaster;
    this.data = data;
    this.onAdvance = onAdvance;
    this.isAwaited = isAwaited;
  }

  /**
   * Starts a walsender; empty where the slot is missing or in use, the standby's WAL diverges, or
   * the WAL that it needs is gone.
   */
  Optional<WalSender> begin(Connection connection, WalReceiver.Request request) {
    boolean slotIsMissing = request.slot().filter(slot -> !data.slots().contains(slot)).isPresent();
    boolean slotIsTaken = request.slot().filter(this::use).isPresent();
    boolean isInHistory =
        data.timelines.include(request.timeline(), request.position(), data.wal.end());
    boolean isRemoved = !data.hasWalFrom(request.position()) && !request.restores();
    if (slotIsMissing || slotIsTaken || !isInHistory || isRemoved) {
      return Optional.empty();
    }
    WalSender sender = new WalSender(postmaster, data, this, connection, request);
    all.add(sender);
    connection.whenLostByServer(() -> forget(sender));
    return Optional.of(sender);
  }

  void probed(String name, Connection over) {
    over.whenLostByServer(() -> probes.remove(name));
    probes.merge(name, 1L, Long::sum);
  }

  List<LocalQueries.SenderActivity> activity() {
    List<LocalQueries.SenderActivity> rows = new ArrayList<>();
    probes.forEach((name, count) -> rows.add(new LocalQueries.SenderActivity(name, count + " ")));
    all.forEach(
        sender -> rows.add(new LocalQueries.SenderActivity(sender.name(), sender.flushed() + " ")));
    return rows;
  }

  List<WalSender> all() {
    return all;
  }

  /** Whether a standby uses the slot. */
  boolean use(String slot) {
    return all.stream().anyMatch(each -> each.slot().filter(slot::equals).isPresent());
  }

  /** Whether every standby has flushed WAL up to {@code position}. */
  boolean haveAll(long position) {
    return all.stream().allMatch(each -> each.flushed() >= position);
  }

  /** Moves the slots in use to the positions that their standbys have reported. */
  void advanceSlots() {
    all.forEach(each -> each.slot().ifPresent(slot -> data.slots().advance(slot, each.flushed())));
  }

  /** Sends flushed WAL to all standbys. */
  void send() {
    for (int i = 0; i < all.size(); i++) {
      all.get(i).send();
    }
  }

  /** Switches all walsenders to the server's new timeline. */
  void beginTimeline() {
    all.forEach(WalSender::beginTimeline);
  }

  /** Whether commits or a shutdown wait for standbys. */
  boolean areAwaited() {
    return isAwaited.getAsBoolean();
  }

  /** A standby has reported its positions. */
  void advanced() {
    onAdvance.run();
  }

  /** Removes a disconnected standby. */
  void forget(WalSender sender) {
    advanceSlots();
    sender.end();
    all.remove(sender);
    onAdvance.run();
  }

  /** Closes all connections to standbys. */
  void crash() {
    List.copyOf(all).forEach(WalSender::close);
    all.clear();
    probes.clear();
  }
}
