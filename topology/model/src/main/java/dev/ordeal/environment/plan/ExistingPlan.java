package dev.ordeal.environment.plan;

import dev.ordeal.names.NodeName;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A cluster that already runs. It has no commands, so that no copy of a plan can cause a fault; see
 * {@link DrillCommands}.
 *
 * @param cluster its name; empty if it is only observed
 * @param members none if only the route is known
 */
public record ExistingPlan(
    Optional<String> cluster,
    Optional<String> systemIdentifier,
    DatabaseUrl writes,
    Optional<DatabaseUrl> reads,
    SortedMap<String, Member> members,
    List<DrillFault> allowed) {
  /** The world of its runs. */
  public static final String WORLD = "existing";

  /** Stands for whichever server the route leads to, if no member is known. */
  public static final NodeName ANY_SERVER = new NodeName("database");

  /**
   * @param postgresql {@code host:port}
   * @param restApi the URL of Patroni's, without a path
   */
  public record Member(String postgresql, Optional<String> restApi) {}

  public Member member(NodeName node) {
    return Objects.requireNonNull(members.get(node.value()));
  }

  List<NodeName> nodes() {
    return members.isEmpty()
        ? List.of(ANY_SERVER)
        : members.keySet().stream().map(NodeName::new).toList();
  }

  boolean hasRestApi() {
    return !members.isEmpty()
        && members.values().stream().allMatch(member -> member.restApi.isPresent());
  }

  /** Whether the clients use a member's own address, which a cut leaves open for the sensors. */
  public boolean routesToMember() {
    return members.values().stream().map(Member::postgresql).anyMatch(writes.hosts()::contains);
  }
}
