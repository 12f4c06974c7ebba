package dev.ordeal.live.store;

import dev.ordeal.evidence.Reach;
import dev.ordeal.live.inspection.RunningPatroni;
import dev.ordeal.live.probes.ReachRules;
import dev.ordeal.live.probes.StoreProbes;
import dev.ordeal.live.probes.StoreProbes.Entry;
import dev.ordeal.live.security.Secrets;
import dev.ordeal.live.security.StoreAccount;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The harness's client of one store member, at the member's own address. It is thread-safe. Keys
 * begin with a slash. A call that is refused, or not answered within its limit, throws an {@link
 * IOException}; one that access control forbids, an {@link AccessDenied}.
 */
public interface MemberClient extends AutoCloseable {
  /**
   * The role of a member that is part of a cluster with a leader.
   *
   * @param term increases with each election
   */
  record Role(boolean isLeader, long term) {}

  /** Connects as the agents of a copy do from now on. */
  void connectLike(RunningPatroni.Store agents);

  /** Connects as {@code account} of an environment with {@code secrets} from now on. */
  default void connectAs(StoreAccount account, Secrets secrets) {
    connectLike(
        new RunningPatroni.Store(
            "",
            List.of(),
            Optional.of(account.login()),
            Optional.of(secrets.clientOf(account)),
            Optional.of(account.login().password())));
  }

  /** Creates the accounts of {@code secrets} and switches access control on; may be repeated. */
  void createAccounts(Secrets secrets, Duration limit) throws IOException;

  /**
   * Gives or takes the right of a limited account to change {@code key}, which is below its prefix.
   */
  void setWritable(StoreAccount account, String key, boolean writable, Duration limit)
      throws IOException;

  /** The time that the member has spent in fsync. */
  StoreProbes.Fsyncs fsyncs() throws IOException;

  /** Most stores take a member without data back as it is. */
  default boolean needsReadmission() {
    return false;
  }

  /** See {@link StoreProbes#readmit}. */
  default boolean readmit(NodeName other, Duration limit) throws IOException {
    return false;
  }

  /** Writes a key. */
  void put(String key, String value, Duration limit) throws IOException;

  /** Reads a key linearizably. */
  Entry get(String key, Duration limit) throws IOException;

  /** Deletes all keys with {@code prefix} atomically, and returns their number. */
  long deleteBelow(String prefix, Duration limit) throws IOException;

  /** Ends a lease or session, which deletes its keys. */
  void revoke(String lease, Duration limit) throws IOException;

  /** Empty if the member knows no leader. */
  Optional<Role> role(Duration limit) throws IOException;

  /**
   * Passes this member's states of {@code key} to {@code watch}, after {@link KeyWatch#resume}.
   * Returns soon after the watch is closed, or earlier to be called again.
   */
  void follow(String key, KeyWatch watch) throws IOException, InterruptedException;

  /** How far a failed call got. */
  default Reach reach(IOException error) {
    return ReachRules.of(error);
  }

  @Override
  void close();
}
