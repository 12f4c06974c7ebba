package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.time.Instant;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class AgentStateTest {
  private static final Moment NOW = new Moment(0);

  private final CycleChannel channel = new CycleChannel();
  private final AgentState state = new AgentState(channel, Instant.EPOCH, NOW);

  @Test
  void an_unanswered_release_counts_until_the_key_is_rewritten() {
    channel.report(new Report.KeyMayPass());
    assertThat(state.keyMayPass()).isTrue();

    state.keyRewritten();
    assertThat(state.keyMayPass()).isFalse();
  }

  @Test
  void a_checkpoint_counts_only_for_the_promotion_before_it() {
    state.promotionBegins();
    long first = state.promotions();
    state.promotionBegins();

    channel.report(new Report.CheckpointWritten(first));
    assertThat(state.hasCheckpointAfterPromotion()).isFalse();

    channel.report(new Report.CheckpointWritten(state.promotions()));
    assertThat(state.hasCheckpointAfterPromotion()).isTrue();
  }

  @Test
  void a_leader_by_failsafe_mode_is_accepted_until_its_time() {
    Moment until = NOW.plus(Duration.ofSeconds(5));
    channel.report(new Report.FailsafeLeader("node2", new TreeMap<>(), until));
    state.receiveReports();

    assertThat(state.acceptedLeader(NOW)).map(Report.FailsafeLeader::name).contains("node2");
    assertThat(state.acceptedLeader(until)).isEmpty();
  }

  @Test
  void other_tasks_keep_the_last_read_while_the_store_is_away() {
    StoreView read = Views.ledBy("node2");
    state.storeAnswered(read, Instant.EPOCH, NOW);
    assertThat(channel.published().storeReachable()).isTrue();

    state.storeFailed(NOW);
    assertThat(channel.published().storeReachable()).isFalse();
    assertThat(channel.store()).isEqualTo(read);
  }
}
