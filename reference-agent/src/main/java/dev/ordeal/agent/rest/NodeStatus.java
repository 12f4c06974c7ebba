package dev.ordeal.agent.rest;

import dev.ordeal.agent.cycle.NodeSnapshot;
import dev.ordeal.agent.cycle.ServerStatus;
import dev.ordeal.agent.policy.model.Impairment;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.names.Role;
import dev.ordeal.world.Moment;
import java.util.Optional;

/**
 * The state of this node in the terms of Patroni's REST API.
 *
 * @param name of this member
 * @param queried whether the server was queried for this request
 * @param answer of the server; empty when it did not answer
 */
record NodeStatus(
    String name,
    NodeSnapshot snapshot,
    boolean queried,
    Optional<ServerStatus> answer,
    Optional<Impairment> impairment,
    Moment now) {

  /**
   * The last view of the store; while the store is unreachable, empty once older than the lease.
   */
  Optional<StoreView> view() {
    return snapshot
        .store()
        .filter(view ->
            snapshot.storeRead().succeeded()
                || now.since(snapshot.storeRead().at())
                        .compareTo(snapshot.settings().timing().timeToLive())
                    < 0);
  }

  /** Whether a server in this state may answer a query. */
  static boolean mayAnswer(ServerState state) {
    return switch (state) {
      case RUNNING, RESTARTING, STARTING -> true;
      default -> false;
    };
  }

  /** Whether the server runs and, if queried, answered. */
  boolean isRunning() {
    return snapshot.server().isRunning() && !(queried && answer.isEmpty());
  }

  /** The value of {@code state}: {@code unknown} for a running server that does not answer. */
  String state() {
    ServerState state = snapshot.server().state();
    return state == ServerState.RUNNING && !isRunning() ? "unknown" : state.text();
  }

  /** The value of {@code role}: by the server's answer, else as last published. */
  MemberRole role() {
    return answer.map(server -> roleOf(snapshot, server.role())).orElse(snapshot.role());
  }

  /** The value of {@code role} for a server that reports {@code role}. */
  static MemberRole roleOf(NodeSnapshot snapshot, Role role) {
    if (role == Role.PRIMARY) {
      return MemberRole.PRIMARY;
    }
    boolean leadsStandbys =
        snapshot.settings().standbyCluster().isPresent()
            && snapshot.role() == MemberRole.STANDBY_LEADER;
    return leadsStandbys ? MemberRole.STANDBY_LEADER : MemberRole.REPLICA;
  }

  boolean isSyncStandby() {
    // While a standby is replaced, neither it nor its successor is certain to have every commit.
    return isInSync()
        && !snapshot.settings().isQuorum()
        && view().filter(view -> view.sync().quorum() == 0).isPresent();
  }

  boolean isQuorumStandby() {
    return isInSync() && snapshot.settings().isQuorum();
  }

  private boolean isInSync() {
    return snapshot.settings().isSynchronous()
        && snapshot.settings().standbyCluster().isEmpty()
        && view().filter(view -> view.sync().isStandby(name)).isPresent();
  }

  boolean isUnlocked() {
    return view().flatMap(StoreView::leader).isEmpty();
  }
}
