package dev.ordeal.agent.policy.synchronous;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.SynchronousMode;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The agent has been started beside a primary whose commits wait for node2. */
class InheritedNamesTest {
  private static Seen leader() {
    return Seen.leader().mode(SynchronousMode.ON, false, 1).sync("node1", Set.of("node2"), 0);
  }

  @Test
  void a_server_that_never_answered_does_not_commit_alone_after_a_restart() {
    assertThat(leader().server(ServerState.STARTING).wants(true, false, false).decision().actions())
        .containsExactly(
            new Action.SetSynchronousNames(SynchronousNames.NO_STANDBY.toString()),
            new Action.Restart(true, Optional.empty()));
  }

  @Test
  void the_standby_stays_listed_until_it_has_had_time_to_reconnect_with_its_marked_name() {
    Seen seen =
        leader()
            .published("node2", Map.of("agent", "reference", Member.MARKS_NAME, true))
            .names("node2", 900)
            .standby("node2", "sync", 1000);
    assertThat(SynchronousSteps.next(seen.primaryFor(Duration.ofSeconds(19)).now())).isEmpty();
    assertThat(SynchronousSteps.next(seen.primaryFor(Duration.ofSeconds(20)).now())).isNotEmpty();
  }
}
