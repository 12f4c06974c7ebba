package dev.ordeal.agent.policy.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.Stall;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The leader is node2, and {@code ttl} is 30 s. */
class SourceGoneTest {
  private static Seen copying(String source, int idleSeconds) {
    Moment since = Seen.NOW.minus(Duration.ofSeconds(idleSeconds));
    return Seen.replica().copying(source).stalled(new Stall(Job.Kind.CLONE, since, false, 0));
  }

  @Test
  void a_stalled_copy_from_a_member_that_is_gone_is_canceled() {
    assertThat(copying("node3", 30).without("node3").decision().actions())
        .containsExactly(new Action.CancelCopy());
  }

  @Test
  void it_goes_on_while_it_makes_progress_or_its_source_runs_or_there_is_no_other() {
    assertThat(
            List.of(
                copying("node3", 29).without("node3"),
                copying("node3", 600),
                copying("node2", 600),
                copying("node3", 600).without("node3").noLeader()))
        .allSatisfy(seen -> assertThat(seen.decision().rule()).isEqualTo("job-under-way"));
  }
}
