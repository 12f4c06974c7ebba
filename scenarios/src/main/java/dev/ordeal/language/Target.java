package dev.ordeal.language;

import dev.ordeal.environment.fault.FaultType;
import java.util.List;

/** The target of a step, resolved when the step runs. */
public sealed interface Target {
  /** A member by its name. */
  record Named(String name) implements Target {}

  /** Members by their current role. */
  record ByRole(RoleWord role) implements Target {}

  /** The targets of the latest fault of that type: {@code the-powered-off}, {@code the-paused}. */
  record ByFault(FaultType type) implements Target {}

  /** The members that a step {@code remember} has named. */
  record Remembered(String name) implements Target {}

  /** Several targets. */
  record Group(List<Target> members) implements Target {
    public Group {
      members = List.copyOf(members);
    }
  }

  /** The roles of members. */
  enum RoleWord {
    /** The holder of the leader key. */
    LEADER,
    /** The holder of the leader key when the warm-up ended. */
    FIRST_LEADER,
    ANY_REPLICA,
    /**
     * A replica that no fault of the scenario has affected yet; a fault on links affects their
     * first end.
     */
    ANOTHER_REPLICA,
    EVERY_REPLICA,
    SYNCHRONOUS_STANDBY,
    /** A replica that is not a synchronous standby. */
    ASYNCHRONOUS_STANDBY,
    EVERY_NODE,
    DCS_LEADER,
    /** A store member that is not its leader. */
    DCS_FOLLOWER,
    /** The largest set of store members that leaves a quorum, without the leader. */
    DCS_MINORITY,
    /** The smallest set of store members whose loss breaks the quorum, including the leader. */
    DCS_MAJORITY,
    EVERY_DCS_MEMBER,
    /** The member of that name, or else every proxy and pooler that is not in a node. */
    PROXY,
    /** The clients, as an end of links. */
    CLIENTS,
    /** All members except the other end, as an end of links. */
    EVERYTHING_ELSE,
    /** The members that have the virtual address. */
    ADDRESS_HOLDER
  }
}
