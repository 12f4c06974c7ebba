package dev.ordeal.live.probes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.live.probes.ReportedLeader.Claim;
import dev.ordeal.live.probes.ReportedLeader.Reports;
import dev.ordeal.live.probes.ReportedLeader.Result;
import dev.ordeal.names.NodeName;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReportedLeaderTest {
  private static final NodeName LEFT = new NodeName("left");
  private static final NodeName RIGHT = new NodeName("right");
  private static final Result NOBODY = Result.of(Optional.empty());

  private final ReportedLeader leader = new ReportedLeader();

  private static Claim on(int timeline, NodeName node) {
    return new Claim(node, Optional.of(timeline));
  }

  private Result servers(List<NodeName> silent, Claim... claims) {
    return leader.next(new Reports(List.of(claims), silent, false));
  }

  @Test
  void silence_of_the_leader_is_unknown_and_its_denial_is_not() {
    assertThat(servers(List.of(RIGHT))).isEqualTo(Result.unknown(List.of(RIGHT)));
    assertThat(servers(List.of(), on(1, LEFT)).leader()).contains(LEFT);
    assertThat(servers(List.of(LEFT))).isEqualTo(Result.unknown(List.of(LEFT)));
    assertThat(servers(List.of())).isEqualTo(NOBODY);
  }

  @Test
  void the_highest_timeline_wins_even_while_its_server_is_silent() {
    assertThat(servers(List.of(), on(1, LEFT), on(2, RIGHT)).leader()).contains(RIGHT);
    assertThat(servers(List.of(RIGHT), on(1, LEFT)).known()).isFalse();
    assertThat(servers(List.of(RIGHT), on(3, LEFT)).leader()).contains(LEFT);
  }

  @Test
  void an_agent_may_lead_on_a_lower_timeline() {
    leader.next(new Reports(List.of(on(2, RIGHT)), List.of(), true));

    assertThat(leader.next(new Reports(List.of(on(1, LEFT)), List.of(RIGHT), true)).leader())
        .contains(LEFT);
  }

  @Test
  void an_unknown_timeline_does_not_lose_against_a_known_one() {
    assertThat(servers(List.of(), new Claim(LEFT, Optional.empty()), on(1, RIGHT)).known())
        .isFalse();
  }

  @Test
  void on_equal_timelines_the_leader_stays() {
    servers(List.of(), on(2, RIGHT));

    assertThat(servers(List.of(), on(2, LEFT), on(2, RIGHT)).leader()).contains(RIGHT);
  }

  @Test
  void any_silent_node_may_have_replaced_a_leader_that_denies() {
    leader.next(new Reports(List.of(on(1, LEFT)), List.of(), true));

    assertThat(leader.next(new Reports(List.of(), List.of(RIGHT), true)))
        .isEqualTo(Result.unknown(List.of(RIGHT)));
  }
}
