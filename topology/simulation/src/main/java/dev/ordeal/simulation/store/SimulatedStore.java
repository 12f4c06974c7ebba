package dev.ordeal.simulation.store;

import dev.ordeal.agent.cycle.AgentMessages;
import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.network.HostPresence;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.simulation.ports.Decorator;
import dev.ordeal.world.TaskGroup;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/** A simulated configuration store of any kind: its members, its faults and its clients. */
public interface SimulatedStore {
  /** Starts a member unless it is running; it serves after the delay {@code storeStart}. */
  void start(NodeName member);

  /** Kills a member; its host stays up. */
  void kill(NodeName member);

  /** Powers the host of a member off, until {@link #start}; its peers are not notified. */
  void losePower(NodeName member);

  /** Stops a member gracefully; {@code then} runs after the stop. */
  void stop(NodeName member, Runnable then);

  void freeze(NodeName member);

  void thaw(NodeName member);

  /** Adds {@code nanos} to every fsync of a member, until it is called with 0. */
  void slowDisk(NodeName member, long nanos);

  /** How much longer every fsync of a member takes. */
  long slowerFsyncNanos(NodeName member);

  /** How a member's client port responds. */
  HostPresence presence(NodeName member);

  /**
   * Revokes the lease of {@code key} before it expires.
   *
   * @return its ID; empty if the store has no leader, or the key has no lease
   */
  OptionalLong revokeLeaseOf(String key);

  /** Whether no leader of the store knows {@code lease}. */
  boolean hasForgotten(long lease);

  /**
   * Proposes the deletion of all keys that begin with {@code prefix}.
   *
   * @return the number of these keys; 0 if the store has no leader
   */
  int deleteBelow(String prefix);

  /** The value that the leader of the store has applied; empty without that key or a leader. */
  Optional<String> valueAtLeader(String key);

  /** Whether a running member acts as the leader. */
  boolean hasLeader();

  /**
   * Takes a snapshot of the leader's data.
   *
   * @return restores all members from it, at the same addresses; revisions then go back
   */
  Runnable snapshot();

  /** The reference agent's real client for this kind of store, on the simulated network. */
  Dcs connect(Client client);

  /** Access for the probes in the process {@code judge}. */
  StoreInspection inspect(OsProcess judge);

  /**
   * An agent as a client of the store.
   *
   * @param members the members that it is configured with
   * @param stepNanos supplies the CPU time that it needs for a response
   */
  record Client(
      OsProcess process,
      TaskGroup tasks,
      List<NodeName> members,
      LongSupplier stepNanos,
      String namespace,
      String scope,
      AgentMessages log,
      Decorator decorator) {}
}
