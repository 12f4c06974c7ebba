package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.StopMode;
import java.time.Duration;
import java.util.Optional;

/** A replica keeps replicating; in maintenance mode no server stops. */
final class StoreUnreachable extends Rule {
  StoreUnreachable() {
    super(
        "store-unreachable",
        "If the DCS is not accessible, stop the primary before its lease expires, unless failsafe"
            + " mode keeps it running.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (seen.storeReachable()) {
      return Optional.empty();
    }
    Server server = seen.server();
    if (seen.settings().paused()) {
      return decide("PAUSE: DCS is not accessible");
    }
    if (!server.isPrimary()) {
      return server.isDown() && !seen.lease().holds(seen.now())
          ? startAlone(seen)
          : decide("DCS is not accessible; waiting for it");
    }
    if (seen.settings().failsafeMode() && seen.fromPeers().failsafeAgreed()) {
      return decide(
          "continue to run as a leader because failsafe mode is enabled and all members are"
              + " accessible");
    }
    if (seen.lease().holds(seen.now()) && seen.isNamedLeader() && !hasFailsafeFailed(seen)) {
      return decide(
          "DCS is not accessible; continuing as the primary until the lease is about to expire");
    }
    return decide(
        "demoted self because DCS is not accessible and I was a leader",
        new Action.Demote(StopMode.FAST, false, true));
  }

  /** As in Patroni, the members must agree once the store has been away for retry_timeout. */
  private static boolean hasFailsafeFailed(Observation seen) {
    Duration retryTimeout = seen.settings().timing().retryTimeout();
    return seen.settings().failsafeMode()
        && seen.store().failsafe().containsKey(seen.me())
        && seen.memory()
            .lastRead()
            .filter(read -> !seen.now().isBefore(read.at().plus(retryTimeout)))
            .isPresent();
  }

  /** Starts a stopped server as a replica without upstream, so that it can serve reads. */
  private Optional<Decision> startAlone(Observation seen) {
    return seen.server().data().directory() == Server.DataDirectory.VALID
            && !seen.memory().failures().start()
        ? decide(
            "starting as a replica; DCS is not accessible", new Action.Rejoin(Optional.empty()))
        : decide("DCS is not accessible; waiting for it");
  }
}
