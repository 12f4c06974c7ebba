package dev.ordeal.simulation.postgres;

import dev.ordeal.environment.SynchronousCommit;
import java.util.ArrayList;
import java.util.List;

/**
 * Releases commits according to {@code synchronous_standby_names} and {@code synchronous_commit} as
 * the server last read them. Commits always wait for the local flush, so {@code off} acts as {@code
 * local}; {@code remote_write} and {@code remote_apply} act as {@code on}.
 */
final class SynchronousReplication {
  private final SimulatedDataDirectory data;
  private final Commits commits;
  private final WalSenders senders;
  private final ForeignReceivers foreign;
  private String names = "";
  private boolean standbysDefined;
  private SynchronousWait wait = SynchronousWait.NONE;

  SynchronousReplication(
      SimulatedDataDirectory data, Commits commits, WalSenders senders, ForeignReceivers foreign) {
    this.foreign = foreign;
    this.data = data;
    this.commits = commits;
    this.senders = senders;
  }

  /** The checkpointer rereads whether any standby is named; only that makes commits wait. */
  void readInCheckpointer() {
    standbysDefined = !data.files().synchronousNames().isBlank();
    release();
  }

  /** The sessions and the WAL senders reread the settings. */
  void readSettings() {
    commits.setLevel(SynchronousCommit.in(data.files().parameters()));
    names = data.files().synchronousNames();
    wait = SynchronousWait.parse(names);
  }

  /** {@code synchronous_standby_names} as a session shows it. */
  String names() {
    return names;
  }

  /** Whether commits wait for standbys, unless they are local. */
  boolean waits() {
    return standbysDefined;
  }

  /** Completes the commits that are flushed here and on enough standbys. */
  void release() {
    boolean waits = waits();
    commits.release(data.flushed, waits, waits ? wait.confirmed(receivers()) : 0);
  }

  private List<Receiver> receivers() {
    List<Receiver> all = new ArrayList<>(senders.all());
    all.addAll(foreign.all());
    return all;
  }

  List<Receiver> foreign() {
    return foreign.all();
  }

  /** {@code sync_state} of a standby: sync, quorum, potential or async. */
  String state(Receiver sender) {
    if (!wait.waits() || wait.priority(sender.name()) == 0) {
      return "async";
    }
    if (wait.any()) {
      return "quorum";
    }
    List<Receiver> chosen = wait.chosen(receivers());
    return chosen.contains(sender) ? "sync" : "potential";
  }

  /** {@code sync_priority} of a standby. */
  int priority(Receiver sender) {
    int place = wait.priority(sender.name());
    return wait.any() ? Math.min(1, place) : place;
  }
}
