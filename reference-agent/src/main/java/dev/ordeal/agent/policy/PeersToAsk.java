package dev.ordeal.agent.policy;

import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.rules.DiskFull;
import dev.ordeal.agent.policy.rules.FailsafeList;
import dev.ordeal.agent.policy.rules.HandoverInProgress;
import dev.ordeal.agent.policy.rules.JobInProgress;
import dev.ordeal.agent.policy.rules.JobStalled;
import dev.ordeal.agent.policy.rules.RestoredLeaderKey;
import dev.ordeal.agent.policy.rules.ServerSilent;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Which agents have to be asked before a decision. Pure. */
public final class PeersToAsk {
  private PeersToAsk() {}

  /**
   * API addresses by name; empty if no member has to be asked.
   *
   * @param seen still without answers
   */
  public static SortedMap<String, String> addresses(Observation seen) {
    boolean busy = seen.job().filter(job -> !JobInProgress.isSuperseded(seen, job)).isPresent();
    boolean needed = JobStalled.needsPeers(seen) || (!busy && needed(seen));
    if (!(seen.storeReachable() ? needed : mayMissLeader(seen))) {
      return new TreeMap<>();
    }
    SortedMap<String, String> addresses = new TreeMap<>();
    seen.record().members().forEach((name, address) -> addresses.put(name, address.apiUrl()));
    seen.store().members().values().forEach(each -> addresses.put(each.name(), each.apiUrl()));
    seen.store().failsafe().forEach(addresses::putIfAbsent);
    addresses.remove(seen.me());
    addresses.values().removeIf(String::isEmpty);
    return addresses;
  }

  /**
   * The members that a leader without the store must ask to keep following it, possibly none; empty
   * if failsafe mode does not apply.
   */
  public static Optional<Map<String, String>> forFailsafe(Observation seen) {
    boolean applies =
        !seen.storeReachable()
            && seen.settings().failsafeMode()
            && seen.server().isPrimary()
            && seen.isNamedLeader()
            && seen.store().failsafe().containsKey(seen.me());
    return applies ? Optional.of(FailsafeList.toAsk(seen.store(), seen.me())) : Optional.empty();
  }

  /**
   * A replica that is cut off from the store learns of later leaders from the other members'
   * records. Otherwise it could not tell a restored snapshot from the end of an outage.
   */
  private static boolean mayMissLeader(Observation seen) {
    return seen.server().isReplica() && seen.job().isEmpty() && !seen.lease().holds(seen.now());
  }

  /**
   * A replica that has been given the key does not ask: it is promoted at once, and the former
   * leader, which has just stopped, might delay it.
   */
  private static boolean needed(Observation seen) {
    if (seen.store().leader().isEmpty()) {
      return seen.server().isRunning()
          || (seen.server().isWithoutData()
              && seen.store().initialize().isEmpty()
              && seen.record().leader().isPresent());
    }
    if (!seen.isNamedLeader()) {
      return false;
    }
    if (RestoredLeaderKey.needsPeers(seen)) {
      return true;
    }
    boolean atOnce = seen.settings().failover().primaryStartTimeout().isZero();
    boolean downOrStarting = !seen.server().isRunning();
    return seen.dueRequest().isPresent() && HandoverInProgress.leadsByServer(seen)
        || DiskFull.concerns(seen)
        || ServerSilent.concerns(seen)
        || downOrStarting && (atOnce || seen.memory().server().startedAt().isPresent());
  }
}
