package dev.ordeal.environment.plan;

import java.time.Duration;

/** The timers of a store's servers, under the names that each product gives them. */
public sealed interface StoreTimers {
  StoreKind kind();

  /** The interval between the heartbeats of the store's leader. */
  Duration heartbeatInterval();

  /** The shortest time for which a follower waits for its leader before it starts an election. */
  Duration electionTimeout();

  /** Whether a member polls the others before it starts an election. */
  default boolean preVote() {
    return false;
  }

  /** The defaults of an environment, which allow the shortest times of the reference agent. */
  static StoreTimers usual(StoreKind kind) {
    return switch (kind) {
      case ETCD -> new Etcd(Duration.ofMillis(50), Duration.ofMillis(500), true);
      case ZOOKEEPER ->
          new ZooKeeper(Duration.ofMillis(100), 30, 5, Duration.ofMillis(200), Duration.ofHours(1));
      case CONSUL ->
          new Consul(1, Duration.ofSeconds(1), Duration.ofMillis(300), Duration.ofMillis(500));
    };
  }

  /** The defaults of the product itself; for ZooKeeper, those of its sample configuration. */
  static StoreTimers ofProduct(StoreKind kind) {
    return switch (kind) {
      case ETCD -> new Etcd(Duration.ofMillis(100), Duration.ofSeconds(1), true);
      case ZOOKEEPER ->
          new ZooKeeper(
              Duration.ofSeconds(2), 10, 5, Duration.ofSeconds(4), Duration.ofSeconds(40));
      case CONSUL ->
          new Consul(5, Duration.ofSeconds(10), Duration.ofSeconds(1), Duration.ofSeconds(7));
    };
  }

  /**
   * The options {@code --heartbeat-interval}, {@code --election-timeout} and {@code --pre-vote}.
   */
  record Etcd(Duration heartbeatInterval, Duration electionTimeout, boolean preVote)
      implements StoreTimers {
    @Override
    public StoreKind kind() {
      return StoreKind.ETCD;
    }
  }

  /**
   * The settings of the same names in {@code zoo.cfg}.
   *
   * @param tickTime sessions expire at multiples of it
   * @param initLimit the ticks in which a follower must connect to a new leader and catch up
   * @param syncLimit the ticks of silence after which leader and follower give each other up
   */
  record ZooKeeper(
      Duration tickTime,
      int initLimit,
      int syncLimit,
      Duration minSessionTimeout,
      Duration maxSessionTimeout)
      implements StoreTimers {
    @Override
    public StoreKind kind() {
      return StoreKind.ZOOKEEPER;
    }

    @Override
    public Duration heartbeatInterval() {
      return tickTime.dividedBy(2);
    }

    @Override
    public Duration electionTimeout() {
      return tickTime.multipliedBy(syncLimit);
    }
  }

  /**
   * The settings of the same names in Consul's configuration.
   *
   * @param raftMultiplier scales Raft's timers; at 1 the election timeout is one second
   * @param sessionTtlMin shorter sessions are refused; agents ask for half of their ttl
   * @param probeInterval the interval at which each server and client agent probes another
   * @param rpcHoldTimeout how long a request waits for a leader
   */
  record Consul(
      int raftMultiplier, Duration sessionTtlMin, Duration probeInterval, Duration rpcHoldTimeout)
      implements StoreTimers {
    @Override
    public StoreKind kind() {
      return StoreKind.CONSUL;
    }

    @Override
    public Duration heartbeatInterval() {
      return electionTimeout().dividedBy(10);
    }

    @Override
    public Duration electionTimeout() {
      return Duration.ofSeconds(raftMultiplier);
    }
  }
}
