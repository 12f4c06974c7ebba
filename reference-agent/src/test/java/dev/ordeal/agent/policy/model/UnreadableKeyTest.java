package dev.ordeal.agent.policy.model;

import static dev.ordeal.agent.policy.model.UnreadableKey.FAILSAFE;
import static dev.ordeal.agent.policy.model.UnreadableKey.HISTORY;
import static dev.ordeal.agent.policy.model.UnreadableKey.STATUS;
import static dev.ordeal.agent.policy.model.UnreadableKey.TIMELINE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.Settings;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class UnreadableKeyTest {
  private static final Action TAKE = new Action.TakeLeaderKey();

  private static Seen election() {
    return Seen.replica().noLeader().released();
  }

  private static void isBlocked(Seen seen, UnreadableKey key) {
    assertThat(seen.decision().actions()).contains(TAKE);
    assertThat(seen.unreadable(key).decision().reason())
        .startsWith("not allowed to promote: /" + key.key() + " in the DCS is invalid");
    assertThat(seen.failoverRequest(Optional.empty(), Optional.of("node1")).decision().actions())
        .contains(TAKE);
  }

  @Test
  void only_a_requested_candidate_is_promoted_if_a_limit_cannot_be_checked() {
    isBlocked(election().neverLed(), STATUS);
    isBlocked(election().settings(Settings.failsafe()), FAILSAFE);
    isBlocked(election().settings(Settings.checkingTimelines()), HISTORY);
  }

  @Test
  void a_key_that_the_election_does_not_need_blocks_nothing() {
    Seen synchronous =
        election().mode(SynchronousMode.ON, false, 1).sync("node2", Set.of("node1"), 0);
    assertThat(synchronous.unreadable(STATUS).decision().actions()).contains(TAKE);
    assertThat(election().unreadable(FAILSAFE).decision().actions()).contains(TAKE);
    assertThat(election().unreadable(HISTORY).decision().actions()).contains(TAKE);
    assertThat(election().unreadable(TIMELINE).decision().actions()).contains(TAKE);
  }

  @Test
  void the_leader_overwrites_the_keys() {
    assertThat(Seen.leader().unreadable(HISTORY).decision().actions())
        .contains(new Action.WriteHistory());
    assertThat(Seen.leader().unreadable(FAILSAFE).decision().actions())
        .contains(new Action.WriteFailsafe(Map.of()));
  }

  @Test
  void a_former_leader_cannot_rule_out_a_later_one_without_the_claim() {
    Seen former = Seen.replica().noLeader().without("node2").sync("node1", Set.of(), 0);
    assertThat(TakeoverDelay.objection(former.now())).isEmpty();
    assertThat(TakeoverDelay.objection(former.unreadable(TIMELINE).now())).isPresent();
    assertThat(TimelineClaim.next(former.now()).timeline()).isEqualTo(3);
  }

  @Test
  void a_primary_without_the_key_goes_by_the_claim_if_the_history_is_invalid() {
    Seen primary = Seen.leader().noLeader().claimed(2, 9).unreadable(HISTORY);
    assertThat(primary.decision().reason()).endsWith("is behind the cluster's 2");
  }

  @Test
  void an_agent_that_has_read_the_store_without_interruption_knows_the_last_valid_value() {
    StoreView valid = election().now().store();
    StoreView invalid = election().neverLed().unreadable(STATUS).now().store();
    assertThat(invalid.withLastValidValues(valid).status()).isEqualTo(valid.status());
    assertThat(election().unreadable(STATUS).decision().takesKey()).isTrue();
  }
}
