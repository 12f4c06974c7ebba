package dev.ordeal.environment.plan;

import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.List;

/** The configuration store: an odd number of members, and the timers of their elections. */
public record StorePlan(
    List<NodeName> members,
    Duration heartbeatInterval,
    Duration electionTimeout,
    boolean preVote,
    StoreKind kind) {
  public StorePlan {
    members = List.copyOf(members);
  }

  /** A store of the default kind. */
  public StorePlan(
      List<NodeName> members,
      Duration heartbeatInterval,
      Duration electionTimeout,
      boolean preVote) {
    this(members, heartbeatInterval, electionTimeout, preVote, StoreKind.DEFAULT);
  }
}
