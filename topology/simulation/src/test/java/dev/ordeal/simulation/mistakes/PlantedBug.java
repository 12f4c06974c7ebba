package dev.ordeal.simulation.mistakes;

import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.simulation.ports.Decorator;
import java.util.Optional;
import java.util.Set;

/** A mistake planted into a simulated environment, to prove that a check detects it. */
public enum PlantedBug implements Decorator {
  // ---- mistakes outside the agents

  /** Neither the agent nor the guardian stops a primary that has lost its lease. */
  KEEPS_WRITING_WITHOUT_LEASE,
  /** A server acknowledges commits before any standby has them. */
  LOSES_ACKNOWLEDGED_WRITES,
  /** The proxy's primary port routes to any server that answers, regardless of its role. */
  ROUTES_TO_ANY_SERVER,
  /** The proxy does not close the sessions of a server that it marks down. */
  LEAVES_OLD_SESSIONS_OPEN,
  /** A client repeats a commit with an unknown outcome. */
  REPEATS_COMMITS_OF_UNKNOWN_OUTCOME,

  // ---- a policy without one of its rules

  /** An agent ignores another leader while its own server starts or is promoted. */
  MINDS_NO_OTHER_LEADER,
  /** A primary runs on after its leader key is lost. */
  MINDS_NO_LOST_KEY,
  /** A leader that cannot reach the store does not demote itself before the guardian acts. */
  MINDS_NO_UNREACHABLE_STORE,
  /** A node keeps following a leader from whose WAL its own has diverged. */
  MINDS_NO_DIVERGED_LOG,
  /** A replica does not follow a new leader. */
  MINDS_NO_NEW_LEADER,
  /** An agent does not start a server that is down. */
  MINDS_NO_DEAD_SERVER,
  /** A cycle ignores a job in progress. */
  MINDS_NO_JOB,
  /** A leader keeps its key for as long as its promotion hangs. */
  MINDS_NO_STALLED_JOB,

  // ---- a policy with an altered decision

  /** A replica takes the free leader key regardless of its lag, its timeline and its peers. */
  TAKES_THE_KEY_WITHOUT_ASKING,
  /** A replica competes for the leader key regardless of its lag and of peers that are ahead. */
  IGNORES_LAG,
  /**
   * A replica takes the free key at once, while the old leader may not know of its expired lease.
   */
  TAKES_THE_END_OF_A_LEASE_FOR_THE_END_OF_ITS_LEADER,
  /** A replica competes for the leader key on an outdated timeline. */
  IGNORES_TIMELINES,
  /**
   * In quorum mode, a standby that may not be promoted can confirm a commit alone, and no candidate
   * fetches that commit from it.
   */
  LETS_NOFAILOVER_STANDBYS_VOTE,
  /** The candidate of a later switchover is elected despite its lag and maintenance mode. */
  TAKES_A_SCHEDULED_SWITCHOVER_FOR_DUE,
  /** After maintenance mode, a leader that was cut off meanwhile counts as stopped. */
  TAKES_A_PAUSED_LEADER_FOR_FENCED,
  /** A new leader is promoted before it has removed the standbys from the key {@code sync}. */
  PROMOTES_BEFORE_THE_SYNC_KEY,
  /** The agent never sets {@code synchronous_standby_names}. */
  KEEPS_NAMES_FROM_THE_SERVER,
  /** A standby is listed in the key {@code sync} before the server waits for it. */
  WRITES_THE_SYNC_KEY_BEFORE_THE_NAMES,
  /** The server stops waiting for a standby that the key {@code sync} still lists. */
  TAKES_THE_NAMES_BEFORE_THE_SYNC_KEY,
  /** A switchover releases the key while the old primary still runs. */
  HANDS_OVER_BEFORE_THE_SERVER_STOPPED,

  // ---- the agent's access to store, server and guardian

  /** A failed renewal counts as a success if the last view of the store named this node leader. */
  RENEWS_FROM_A_STALE_READ,
  /** Agent and guardian stop a primary five seconds too late. */
  DEMOTES_AFTER_THE_LEASE_RAN_OUT,
  /** The guardian is released at the decision to stop a server, not after the stop. */
  STOPS_THE_GUARDIAN_BEFORE_THE_SERVER,
  /** A release of the key with a lost answer counts as failed: the primary is started again. */
  TAKES_A_LOST_ANSWER_FOR_NOT_DONE,
  /** The agent uses only one member of the store. */
  KEEPS_ONE_STORE_ENDPOINT,
  /** The agent never forgets a leader that once led in failsafe mode. */
  NEVER_FORGETS_FAILSAFE,
  /** A replica is promoted or started despite a partial segment that hides the end of its WAL. */
  KEEPS_FRAGMENTS,
  /** The history file of a skipped timeline is not archived. */
  ARCHIVES_NO_SKIPPED_TIMELINE,

  /** New synchronous standbys count as being in effect while the checkpointer is busy. */
  IGNORES_THE_CHECKPOINTER,

  /** A restarted standby reports its replayed position as the end of its WAL. */
  VOTES_WITH_THE_REPLAYED_POSITION,
  /**
   * An unanswered query for the leader's history counts as "not diverged", and a standby takes the
   * timeline that it receives for its own.
   */
  TAKES_THE_RECEIVED_TIMELINE_FOR_ITS_OWN,

  // ---- the agent's use of Consul

  /** The agent reads the cluster state with the consistency {@code stale}. */
  READS_FROM_ANY_CONSUL_SERVER(StoreKind.CONSUL),

  /** A session's TTL is a quarter of the lease, although Consul only doubles it. */
  COUNTS_ON_FOUR_TIMES_THE_SESSION_TTL(StoreKind.CONSUL),

  /** Keys are set without being deleted first, so that nobody sees the write of an equal value. */
  EXPECTS_AN_EQUAL_VALUE_TO_ADVANCE_THE_INDEX(StoreKind.CONSUL),

  /** Sessions have Consul's default behavior, under which their keys outlive them. */
  KEEPS_THE_SESSION_BEHAVIOR_RELEASE(StoreKind.CONSUL),

  // ---- the agent's use of ZooKeeper

  /** Any answer of a member counts as a renewal and makes a read current, without a commit. */
  TRUSTS_A_ZOOKEEPER_MEMBER_ALONE(StoreKind.ZOOKEEPER),

  /** After a lost connection the agent opens a new session, and takes it for the old one. */
  OPENS_A_NEW_SESSION_FOR_A_NEW_CONNECTION(StoreKind.ZOOKEEPER),

  // ---- fast failover

  /** A standby votes as soon as it has reloaded, while its WAL receiver may still run. */
  VOTES_BEFORE_THE_RECEIVER_STOPPED(StoreKind.ETCD),
  /** A server that is started connects to the leader, although it may have voted. */
  FORGETS_ITS_VOTE_IN_A_RESTART(StoreKind.ETCD),
  /** A ballot is won with only {@code quorum} votes. */
  TAKES_OVER_WITH_ONE_VOTE_TOO_FEW(StoreKind.ETCD),
  /** The leader key is replaced although the key {@code sync} has changed since the count. */
  TAKES_OVER_WITHOUT_COMPARING_SYNC(StoreKind.ETCD);

  private final Optional<StoreKind> store;

  PlantedBug() {
    this.store = Optional.empty();
  }

  PlantedBug(StoreKind store) {
    this.store = Optional.of(store);
  }

  @Override
  public <T> T decorate(Class<T> type, T part) {
    return type.cast(new Mistakes(Set.of(this)).plantIn(part));
  }

  /** The only store on which it has an effect; empty if it has one on all. */
  public Optional<StoreKind> store() {
    return store;
  }
}
