package dev.ordeal.live.kubernetes;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.ordeal.environment.plan.EffectiveSettings;
import dev.ordeal.environment.running.RemoteEnvironment;
import dev.ordeal.evidence.Event;
import dev.ordeal.live.existing.DrillActions;
import dev.ordeal.live.existing.FaultOrder;
import dev.ordeal.live.existing.MemberEndpoints;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** What Ordeal and its Job tell each other, apart from the events of the run. */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "message")
sealed interface JobMessage {
  /** Each side sends one when it has nothing else to say. */
  record Alive() implements JobMessage {}

  /**
   * The first message to a Job that runs a scenario.
   *
   * @param name that of the environment
   * @param prefix that of the tables
   * @param nowNs the time on the clock of the evidence
   */
  record Start(
      RemoteEnvironment.Order order,
      String name,
      String prefix,
      SortedMap<String, MemberEndpoints> members,
      Duration deadline,
      Duration patience,
      long nowNs)
      implements JobMessage {}

  /** The first message to a Job that only removes tables. */
  record DropTables(String url, String prefix) implements JobMessage {}

  record Moved(SortedMap<String, MemberEndpoints> members) implements JobMessage {}

  record Changed(
      Event.KubernetesChange.Aspect aspect, String object, List<String> nodes, String words)
      implements JobMessage {}

  /** A second primary could go unnoticed from now on. */
  record Unobservable(String reason) implements JobMessage {}

  record Interrupt(String reason) implements JobMessage {}

  /**
   * The answer to an {@link Ask}.
   *
   * @param text an obstacle, the result of an operation, or the reason of a failure
   */
  record Reply(
      long number, boolean hasFailed, Optional<String> text, Optional<DrillActions.Caused> caused)
      implements JobMessage {}

  /** The environment in the Job has started. */
  record Started(SortedMap<String, String> versions, Optional<EffectiveSettings.AgentTimes> agent)
      implements JobMessage {}

  /** The Job needs the API server. */
  record Ask(long number, Wish wish, Optional<FaultOrder> order) implements JobMessage {
    enum Wish {
      OBSTACLE,
      APPLY,
      UNDO,
      /** The member of the order is the leader, and its peer is the candidate, if there are any. */
      PERFORM
    }
  }

  record FaultRequested() implements JobMessage {}

  /** No further fault may begin. */
  record Stopped(String reason) implements JobMessage {}

  /**
   * The Job's last message.
   *
   * @param isRefusal whether the failure is one of the user's input or cluster
   * @param leftover why the tables could not be removed
   */
  record Ended(Optional<String> failure, boolean isRefusal, Optional<String> leftover)
      implements JobMessage {}
}
