package dev.ordeal.agent.policy.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.MemoryUpdate;
import dev.ordeal.agent.policy.Seen;
import dev.ordeal.names.Lsn;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TimelineClaimTest {
  @Test
  void the_first_promotion_claims_the_number_after_the_servers_own() {
    assertThat(TimelineClaim.next(Seen.replica().now())).isEqualTo(new TimelineClaim(2, 0));
  }

  @Test
  void a_claimed_number_is_never_used_again() {
    assertThat(TimelineClaim.next(Seen.replica().claimed(5, 17).now()))
        .isEqualTo(new TimelineClaim(6, 17));
  }

  @Test
  void the_history_counts_where_another_agent_claimed_nothing() {
    HistoryLine third =
        new HistoryLine(3, new Lsn(100), "promoted", Optional.empty(), Optional.empty());
    assertThat(TimelineClaim.next(Seen.replica().history(third).now()).timeline()).isEqualTo(5);
  }

  @Test
  void the_timeline_in_an_answer_counts() {
    Seen seen = Seen.replica().answersOn(4, "node3", 1000, Tags.NONE);
    assertThat(TimelineClaim.next(seen.now()).timeline()).isEqualTo(5);
  }

  @Test
  void a_number_is_skipped_if_all_keys_were_deleted() {
    assertThat(TimelineClaim.next(Seen.replica().now(), StoreView.EMPTY).timeline()).isEqualTo(3);
  }

  @Test
  void a_claim_made_with_the_key_is_valid_for_one_promotion() {
    TimelineClaim claim = new TimelineClaim(6, Seen.LEADER_KEY);
    Seen handed = Seen.leader().replicaServer().claimed(claim.timeline(), claim.revision());
    Observation first = handed.now();
    assertThat(TimelineClaim.withKey(first)).contains(claim);
    assertThat(TimelineClaim.withKey(handed.remembers(MemoryUpdate.after(first)).now())).isEmpty();
  }

  @Test
  void equal_revisions_prove_nothing_in_a_store_that_counts_them_per_key() {
    Seen handed = Seen.leader().replicaServer().claimed(6, Seen.LEADER_KEY);
    assertThat(TimelineClaim.withKey(handed.now())).isPresent();
    assertThat(TimelineClaim.withKey(handed.storeWithout(StoreCapability.SHARED_REVISIONS).now()))
        .isEmpty();
  }

  @Test
  void a_claim_of_another_request_is_not_this_nodes() {
    Seen leader = Seen.leader().replicaServer().claimed(6, Seen.LEADER_KEY - 1);
    assertThat(TimelineClaim.withKey(leader.now())).isEmpty();
    assertThat(TimelineClaim.withKey(Seen.replica().claimed(6, Seen.LEADER_KEY).now())).isEmpty();
  }

  @Test
  void a_restarted_agent_does_not_use_an_earlier_claim() {
    Seen leader = Seen.leader().replicaServer().claimed(6, Seen.LEADER_KEY);
    assertThat(TimelineClaim.withKey(leader.remembers(AgentMemory.NONE).now())).isEmpty();
  }
}
