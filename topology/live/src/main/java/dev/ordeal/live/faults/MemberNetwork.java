package dev.ordeal.live.faults;

import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.util.Optional;

/** The network between the members of an environment. */
public interface MemberNetwork {
  /** Cuts, slows or resets links. */
  AppliedFault disturb(Fault.OnLinks fault) throws IOException, FaultUnavailable;

  /** Drops every packet from and to a member. */
  Isolation isolate(NodeName member) throws IOException, FaultUnavailable;

  /** Refuses new connections to a member whose processes end. Idempotent. */
  void down(NodeName member);

  /** Ends {@link #down}. Idempotent. */
  void up(NodeName member);

  /** A member that is cut off. */
  interface Isolation {
    /** Describes the silence of the member; empty while it is not observed. */
    Optional<String> observe() throws IOException;

    /** Reconnects the member; {@code start} runs before its peers reach it. */
    String end(InjectedFault.Healing start) throws IOException;
  }

  /** Called before the machine of {@code member} starts. */
  default void starting(NodeName member) {}
}
