package dev.ordeal.agent.policy;

import static dev.ordeal.agent.policy.Decisions.decides;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.AgentMemory;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.SynchronousMode;
import dev.ordeal.agent.policy.rules.HaPolicy;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** After a failed promotion a node lets another one lead. */
public class FailedPromotionTest {
  /** node2 was the leader; each of the two others could lead next with the vote of the other. */
  private static final Set<String> VOTERS = Set.of("node1", "node3");

  /** With the revision of the present key. */
  private static final Action VOTERS_AGAIN =
      new Action.WriteSync(SyncState.of("node2", VOTERS, 1, 3));

  /** {@code before} after a promotion that has just failed. */
  public static AgentMemory failed(AgentMemory before, boolean refused) {
    return MemoryUpdate.afterFailure(
        before,
        new Job(Job.Kind.PROMOTE, "promote", Seen.NOW),
        new Job.Failure("cannot promote", refused),
        Seen.NOW.plus(Duration.ofSeconds(5)));
  }

  private static Seen mayLeadAlone(Seen seen) {
    return seen.mode(SynchronousMode.QUORUM, false, 1).sync("node1", Set.of(), 0);
  }

  /** node1 took the key and restricted promotion to itself. */
  private static AgentMemory taken() {
    AgentMemory before =
        MemoryUpdate.after(
            Seen.replica()
                .noLeader()
                .mode(SynchronousMode.QUORUM, false, 1)
                .sync("node2", VOTERS, 1)
                .now());
    return MemoryUpdate.after(mayLeadAlone(Seen.leader().replicaServer()).remembers(before).now());
  }

  @Test
  void a_node_whose_server_took_no_write_lets_others_lead_again() {
    decides(
        mayLeadAlone(Seen.leader())
            .server(ServerState.CRASHED)
            .standbySignal()
            .remembers(failed(taken(), false)),
        "server-down",
        VOTERS_AGAIN,
        new Action.ReleaseLeaderKey());
  }

  @Test
  void so_does_a_node_with_a_running_replica_whose_promotion_is_forbidden() {
    decides(
        mayLeadAlone(Seen.leader().replicaServer())
            .standbySignal()
            .remembers(failed(taken(), true)),
        "promotion",
        VOTERS_AGAIN,
        new Action.ReleaseLeaderKey());
  }

  @Test
  void a_node_whose_server_may_have_taken_writes_only_releases_the_key() {
    decides(
        mayLeadAlone(Seen.leader()).server(ServerState.CRASHED).remembers(failed(taken(), false)),
        "server-down",
        new Action.ReleaseLeaderKey());
  }

  @Test
  void a_refusal_after_an_unanswered_attempt_stops_the_server_first() {
    decides(
        mayLeadAlone(Seen.leader().replicaServer())
            .standbySignal()
            .remembers(failed(failed(taken(), false), true)),
        "promotion",
        new Action.AbortPromotion());
  }

  @Test
  void after_an_unanswered_attempt_a_replica_is_guarded_and_demoted_until_it_has_stopped() {
    AgentMemory pending =
        MemoryUpdate.after(Seen.leader().replicaServer().remembers(failed(taken(), false)).now());
    assertThat(HaPolicy.standing(Seen.replica().storeUnreachable().remembers(pending).now()))
        .flatMap(Decision::actions)
        .doesNotContain(new Action.ReleaseServer());
    decides(
        Seen.replica().remembers(pending),
        "leadership-lost",
        new Action.Demote(StopMode.IMMEDIATE, false));
    decides(
        Seen.replica().noLeader().remembers(pending),
        "leadership-lost",
        new Action.Demote(StopMode.IMMEDIATE, false));
    decides(
        Seen.leader().replicaServer().settings(Settings.paused()).remembers(pending),
        "promotion",
        new Action.Promote());

    AgentMemory stopped =
        MemoryUpdate.after(Seen.replica().server(ServerState.CRASHED).remembers(pending).now());
    assertThat(HaPolicy.standing(Seen.replica().remembers(stopped).now()))
        .flatMap(Decision::actions)
        .contains(new Action.ReleaseServer());
    decides(Seen.replica().remembers(stopped), "following");
  }

  @Test
  void a_promotion_stays_pending_while_the_role_of_the_server_is_unknown() {
    Seen unknown = Seen.leader().server(ServerState.STARTING).standbySignal();
    AgentMemory pending = MemoryUpdate.after(unknown.remembers(failed(taken(), false)).now());

    assertThat(HaPolicy.standing(unknown.remembers(pending).now()))
        .flatMap(Decision::actions)
        .doesNotContain(new Action.ReleaseServer());
    decides(
        Seen.replica().remembers(pending),
        "leadership-lost",
        new Action.Demote(StopMode.IMMEDIATE, false));
  }

  /** As when a second attempt has stopped a server whose first promotion had just finished. */
  @Test
  void the_key_is_kept_if_a_later_attempt_has_not_failed() {
    AgentMemory memory =
        MemoryUpdate.afterSuccess(
            failed(taken(), false), new Job(Job.Kind.PROMOTE, "promote", Seen.NOW));
    decides(
        mayLeadAlone(Seen.leader()).server(ServerState.CRASHED).remembers(memory),
        "server-down",
        new Action.Rejoin(Optional.empty()));
  }

  @Test
  void a_newer_value_by_another_node_is_kept() {
    decides(
        Seen.leader()
            .mode(SynchronousMode.QUORUM, false, 1)
            .sync("node3", Set.of(), 0)
            .server(ServerState.CRASHED)
            .standbySignal()
            .remembers(failed(taken(), false)),
        "server-down",
        new Action.ReleaseLeaderKey());
  }

  @Test
  void the_old_value_is_forgotten_once_the_server_has_no_standby_signal() {
    AgentMemory promoted =
        MemoryUpdate.after(mayLeadAlone(Seen.leader().primary()).remembers(taken()).now());
    AgentMemory crashed =
        MemoryUpdate.after(
            mayLeadAlone(Seen.leader()).server(ServerState.CRASHED).remembers(taken()).now());
    assertThat(promoted.synchronous().keyReplaced()).isEmpty();
    assertThat(crashed.synchronous().keyReplaced()).isEmpty();
    assertThat(taken().synchronous().keyReplaced()).isPresent();
  }

  @Test
  void while_the_store_is_unreachable_the_old_value_is_kept() {
    AgentMemory kept =
        MemoryUpdate.after(
            Seen.leader().replicaServer().storeUnreachable().remembers(taken()).now());
    assertThat(kept.synchronous().keyReplaced()).isEqualTo(taken().synchronous().keyReplaced());
  }
}
