package dev.ordeal.live.probes;

import dev.ordeal.evidence.Reach;
import dev.ordeal.live.inspection.RunningPatroni;
import dev.ordeal.live.security.Secrets;
import dev.ordeal.live.security.StoreAccount;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads and changes the configuration store at its members' own addresses, bypassing the links.
 * Each call waits at most for its limit; unless it names a member, it uses the first one that
 * answers. A session counts as a lease.
 */
public interface StoreProbes extends AutoCloseable {
  /**
   * The state of a key.
   *
   * @param value empty if the key does not exist
   * @param revision a position in the store's log at which the key had this state
   */
  record Entry(Optional<String> value, long revision, Optional<Version> version) {
    /** A key that is absent, or whose version is unknown. */
    public Entry(Optional<String> value, long revision) {
      this(value, revision, Optional.empty());
    }

    /** The ID of the lease that the key is bound to. */
    public Optional<String> lease() {
      return version.flatMap(Version::lease);
    }

    /** Whether the two differ at most in when they were read. */
    public boolean hasSameContentAs(Entry other) {
      return value.equals(other.value) && version.equals(other.version);
    }
  }

  /**
   * The revisions at which a key was created and last written, and its lease.
   *
   * @param isLock whether the key must be released before it can be bound to another lease
   */
  record Version(long created, long modified, Optional<String> lease, boolean isLock) {
    /** Whether the key was deleted or released between {@code earlier} and this version. */
    boolean wasFreeSince(Version earlier) {
      return created != earlier.created || (isLock && !lease.equals(earlier.lease));
    }
  }

  /** The total duration and number of a member's fsync calls since its start. */
  record Fsyncs(double seconds, double calls) {}

  /** Connects as the agents of a copy do from now on, with their login and their TLS. */
  void connectLike(RunningPatroni.Store agents);

  /** Connects as the administrator of {@code secrets} from now on. */
  void connectAs(Secrets secrets);

  /** Creates the accounts and switches access control on; false if no member confirms it. */
  boolean createAccounts(Secrets secrets, Duration limit);

  /** Gives or takes the right to change a key; false if no member confirms it. */
  boolean setWritable(StoreAccount account, String key, boolean writable, Duration limit);

  /**
   * The time that {@code member} has spent in fsync.
   *
   * @throws IOException if it does not answer, or does not report that
   */
  Fsyncs fsyncs(NodeName member) throws IOException;

  /**
   * Prepares the running cluster for the return of a member without data.
   *
   * @param allWereWiped whether all members have lost their data since it last ran, so that it may
   *     found the cluster again
   * @return whether the member has to join as a new one
   * @throws IOException if the cluster does not answer, or refuses that for now
   */
  boolean readmit(NodeName member, boolean allWereWiped, Duration limit) throws IOException;

  /** Tries a linearizable write through {@code member}. */
  Reach putThrough(NodeName member, String key, String value, Duration limit);

  /** Writes a key; false if no member confirms it. */
  boolean put(String key, String value, Duration limit);

  /** Reads a key linearizably; empty if no member answers. */
  Optional<Entry> get(String key, Duration limit);

  /** Deletes all keys with {@code prefix} and returns their number; empty if no member answers. */
  Optional<Long> deleteBelow(String prefix, Duration limit);

  /** The leader of the store itself; empty if no member knows one. */
  Optional<NodeName> leader(Duration limit);

  /** Requests that a lease is revoked, which deletes its keys. */
  void revoke(String lease, Duration limit);

  /**
   * Passes the current state of {@code key} and its later states to {@code changes}, in order, even
   * while some members are down. A state that lasts no longer than a request may be skipped.
   *
   * @return ends the watch
   */
  Runnable watch(String key, Consumer<Entry> changes);

  @Override
  void close();
}
