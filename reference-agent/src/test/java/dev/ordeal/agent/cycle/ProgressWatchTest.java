package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.Progress;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.Stall;
import dev.ordeal.names.Role;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProgressWatchTest {
  private Optional<Progress> sample = Optional.of(new Progress(false, 1));
  private String leader = "node1";
  private final ProgressWatch watch = new ProgressWatch("node1", () -> sample, Optional::empty);

  private static Moment second(int number) {
    return new Moment(Duration.ofSeconds(number).toNanos());
  }

  private static Optional<Job> promotion(int since) {
    return Optional.of(new Job(Job.Kind.PROMOTE, ProgressWatch.PROMOTE, second(since)));
  }

  private Optional<Moment> progressAt(int now, Optional<Job> job) {
    Server blank = Blank.server(ServerState.RUNNING);
    var replica =
        new Server(
            blank.state(),
            Optional.of(Role.REPLICA),
            blank.data(),
            blank.wal(),
            blank.replication());
    return watch
        .poll(second(now), DynamicSettings.DEFAULTS, Views.ledBy(leader), replica, job)
        .map(Stall::since);
  }

  @Test
  void the_time_counts_from_the_last_sample_that_differed() {
    assertThat(progressAt(1, promotion(0))).contains(second(1));
    assertThat(progressAt(9, promotion(0))).contains(second(1));
    sample = Optional.of(new Progress(false, 2));
    assertThat(progressAt(10, promotion(0))).contains(second(10));
  }

  @Test
  void unknown_progress_is_no_stall() {
    sample = Optional.empty();
    progressAt(1, promotion(0));
    assertThat(progressAt(9, promotion(0))).contains(second(9));
  }

  @Test
  void another_attempt_at_the_promotion_is_no_progress() {
    progressAt(1, promotion(0));
    assertThat(progressAt(4, Optional.empty())).contains(second(1));
    assertThat(progressAt(6, promotion(4))).contains(second(1));
  }

  @Test
  void another_job_has_its_own_time() {
    progressAt(1, promotion(0));
    assertThat(progressAt(9, Optional.of(new Job(Job.Kind.DEMOTE, "demote", second(8)))))
        .contains(second(9));
  }

  @Test
  void the_time_counts_only_under_the_leader_key() {
    progressAt(1, promotion(0));
    leader = "node2";
    assertThat(progressAt(2, promotion(0))).isEmpty();
    leader = "node1";
    assertThat(progressAt(9, promotion(8))).contains(second(9));
  }
}
