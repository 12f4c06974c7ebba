package dev.ordeal.environment.plan;

import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The configuration store: its members, and their timers, which tell its kind. */
public record StorePlan(List<NodeName> members, StoreTimers timers) {
  public StorePlan {
    members = List.copyOf(members);
  }

  /** A store of {@code count} members with the default names and timers of its kind. */
  public static StorePlan usual(StoreKind kind, int count) {
    return new StorePlan(kind.members(count), StoreTimers.usual(kind));
  }

  public StoreKind kind() {
    return timers.kind();
  }

  public Duration heartbeatInterval() {
    return timers.heartbeatInterval();
  }

  public Duration electionTimeout() {
    return timers.electionTimeout();
  }

  public boolean preVote() {
    return timers.preVote();
  }

  /** The same number of members with other timers. Default names change with the kind. */
  public StorePlan with(StoreTimers other) {
    return new StorePlan(hasDefaultNames() ? other.kind().members(members.size()) : members, other);
  }

  /**
   * The member that a scenario means by {@code name}, else {@code name} itself. The default name of
   * a member under any kind stands for that member, so that a scenario runs on every store.
   */
  String meantBy(String name) {
    return Stream.of(StoreKind.values())
        .map(kind ->
            kind.members(members.size()).stream().map(NodeName::value).toList().indexOf(name))
        .filter(index -> index >= 0 && hasDefaultNames())
        .findFirst()
        .map(index -> members.get(index).value())
        .orElse(name);
  }

  private boolean hasDefaultNames() {
    return members.equals(kind().members(members.size()));
  }
}
