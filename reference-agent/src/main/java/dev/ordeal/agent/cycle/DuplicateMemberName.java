package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.NameHolder;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Detects another running node with this one's name. Keys with this name under a lease of another
 * process are those of such a node, or of an earlier agent of this node. They are taken over only
 * if no other agent answers at their address and, for the leader key, if this machine has held it:
 * its guardian still has that leader's deadline, or it is at that leader's address. A copy of the
 * leader's data directory proves nothing.
 */
final class DuplicateMemberName {
  private static final Duration STORE_LIMIT = Duration.ofSeconds(1);
  private static final Duration NODE_LIMIT = Duration.ofSeconds(3);

  private final AgentParts parts;
  private final Predicate<LeaseId> isOwnLease;
  private final String name;
  private final boolean wasGuarding;
  private Optional<LeaseId> silentAtStart = Optional.empty();
  private Optional<Sighting> sighting = Optional.empty();
  private Optional<Server> serverAtStart = Optional.empty();
  private boolean settled;
  private boolean reachedItself;
  private long ownLeaderRevision = Long.MAX_VALUE;
  private NameHolder last = NameHolder.THIS_NODE;

  /** A lease of another process, and when an agent first answered at the address under it. */
  private record Sighting(LeaseId lease, Moment since) {}

  /**
   * @param isOwnLease whether a lease was granted to this process
   */
  DuplicateMemberName(AgentParts parts, Predicate<LeaseId> isOwnLease) {
    this.parts = parts;
    this.isOwnLease = isOwnLease;
    this.name = parts.identity().name();
    this.wasGuarding = parts.guard().wasGuarding();
  }

  /**
   * Whether another agent answers for this name. Call this before the REST API listens, so that the
   * agent cannot answer itself. It waits only briefly for the store, since there may be a running
   * primary to manage. Without the store it can only ask this node's own address; {@link #holder}
   * checks the rest.
   */
  boolean answersBeforeStart() {
    parts.dcs().useTiming(STORE_LIMIT, STORE_LIMIT);
    Optional<Member> member;
    try {
      member = parts.dcs().read().member(name);
    } catch (PortFailure e) {
      return ask(ownAddress(), NODE_LIMIT).isPresent();
    }
    silentAtStart = member.map(Member::lease);
    return member.flatMap(each -> ask(each.apiUrl(), NODE_LIMIT)).isPresent();
  }

  /**
   * Who holds the name.
   *
   * @param read the store; empty if it did not answer, which leaves the last result in force
   * @param timeToLive how long a lease lasts in the store; Consul may grant more than {@code ttl}
   * @param limit for the other agent's answer while this node's server may accept writes
   */
  NameHolder holder(Optional<StoreView> read, Server server, Duration timeToLive, Duration limit) {
    serverAtStart = serverAtStart.or(() -> Optional.of(server));
    if (read.isPresent()) {
      last = holder(read.get(), server, timeToLive, limit);
    }
    return last;
  }

  private NameHolder holder(StoreView store, Server server, Duration timeToLive, Duration limit) {
    Optional<LeaderKey> key = store.leader().filter(each -> each.name().equals(name));
    Optional<Member> member = store.member(name).filter(each -> isForeign(each.lease()));
    Optional<LeaseId> lease =
        key.map(LeaderKey::lease).or(() -> member.map(Member::lease)).filter(this::isForeign);
    if (lease.isEmpty()) {
      ownLeaderRevision = key.map(LeaderKey::modRevision).orElse(Long.MAX_VALUE);
      sighting = Optional.empty();
      settled = true;
      return NameHolder.THIS_NODE;
    }
    Optional<PeerAnswer> answer =
        member
            .filter(each -> !each.apiUrl().equals(ownAddress()))
            .filter(each -> !silentAtStart.equals(Optional.of(each.lease())))
            .flatMap(each -> ask(each.apiUrl(), server.mayTakeWrites() ? limit : NODE_LIMIT));
    Moment now = parts.world().monotonic();
    sighting =
        sighting
            .filter(known -> known.lease().equals(lease.get()))
            .or(() -> answer.map(_ -> new Sighting(lease.get(), now)));
    if (sighting.isPresent()) {
      // A former address of this node may lead to this very agent, but nobody renews that lease.
      boolean renewed = now.isAfter(sighting.get().since().plus(timeToLive.multipliedBy(2)));
      boolean anotherPrimary =
          answer.filter(PeerAnswer::primary).isPresent() && !hasPrimaryData(server);
      return anotherPrimary || renewed ? NameHolder.ANOTHER_NODE : NameHolder.UNKNOWN;
    }
    // The agent may have started a primary as a standby while it waited for the store.
    Server found = settled ? server : serverAtStart.orElse(server);
    return key.isEmpty() || canHaveLed(key.get(), member, found)
        ? NameHolder.THIS_NODE
        : NameHolder.UNKNOWN;
  }

  private boolean canHaveLed(LeaderKey key, Optional<Member> member, Server server) {
    if (key.modRevision() > ownLeaderRevision) {
      return false;
    }
    boolean hasItsAddress =
        member
            .filter(each -> each.apiUrl().equals(ownAddress()))
            .filter(each -> !(server.data().standbySignal() && each.role() == MemberRole.PRIMARY))
            .isPresent();
    return wasGuarding || (hasItsAddress && (server.mayTakeWrites() || isReachedAtOwnAddress()));
  }

  /** No agent answered there before this one listened, so an answer is its own. */
  private boolean isReachedAtOwnAddress() {
    reachedItself = reachedItself || ask(ownAddress(), NODE_LIMIT).isPresent();
    return reachedItself;
  }

  private static boolean hasPrimaryData(Server server) {
    Server.Data data = server.data();
    return server.isPrimary()
        || (data.directory() == Server.DataDirectory.VALID && !data.standbySignal());
  }

  /** A key without a lease was written manually and would never expire. */
  private boolean isForeign(LeaseId lease) {
    return !lease.isNone() && !isOwnLease.test(lease);
  }

  private String ownAddress() {
    return parts.addresses().getOrDefault("api_url", "");
  }

  private Optional<PeerAnswer> ask(String address, Duration limit) {
    return address.isEmpty()
        ? Optional.empty()
        : Optional.ofNullable(
                parts.peers().ask(Map.of(name, address), limit, Optional.empty()).get(name))
            .filter(PeerAnswer::reachable);
  }
}
