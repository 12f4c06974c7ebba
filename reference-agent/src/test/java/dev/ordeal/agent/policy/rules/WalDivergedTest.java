package dev.ordeal.agent.policy.rules;

import static dev.ordeal.agent.policy.Decisions.decides;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.Settings;
import dev.ordeal.agent.policy.election.Precedence;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.DynamicSettings.Rewind;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.policy.replication.ReplicationSources;
import dev.ordeal.names.Lsn;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WalDivergedTest {
  private static Seen diverged(boolean rewind, boolean removeOnFailure, boolean removeOnDiverged) {
    return Seen.replica()
        .diverged()
        .settings(Settings.rewinding(new Rewind(rewind, removeOnFailure, removeOnDiverged)));
  }

  private static Seen electionAfterForkAt500() {
    return Seen.replica()
        .noLeader()
        .history(new HistoryLine(1, new Lsn(500), "", Optional.empty(), Optional.empty()));
  }

  @Test
  void a_diverged_node_is_not_waited_for_although_its_wal_is_longer() {
    Seen seen = electionAfterForkAt500().timeline(2).answersOn(1, "node3", 5000, Tags.NONE);
    assertThat(seen.decision().actions()).startsWith(new Action.TakeLeaderKey());
  }

  @Test
  void a_diverged_node_stands_only_if_no_node_on_the_newer_timeline_can() {
    Seen seen = electionAfterForkAt500().at(5000).answersOn(2, "node3", 1000, Tags.NONE);
    decides(seen, "leader-race");
    assertThat(Precedence.reportedTags(seen.now()).noFailover())
        .as("Patroni must not wait for its longer WAL")
        .isTrue();
    assertThat(seen.silent("node3").decision().actions()).startsWith(new Action.TakeLeaderKey());
  }

  @Test
  void a_cascading_replica_is_compared_with_the_leader() {
    Observation seen = Seen.replica().tagged(Map.of("replicatefrom", "node3")).now();
    assertThat(
            ReplicationSources.authority(seen, ReplicationSources.upstream(seen))
                .map(Upstream::name))
        .contains("node2");
  }

  @Test
  void a_replica_that_only_reads_the_archive_is_rewound_from_the_leader() {
    Seen seen = diverged(true, false, false).tagged(Map.of("nostream", true));

    assertThat(ReplicationSources.authority(seen.now(), Optional.empty()).map(Upstream::name))
        .contains("node2");
    decides(seen, "log-diverged", new Action.Rejoin(Optional.empty()));
    Upstream leader = ReplicationSources.leader(seen.now()).orElseThrow();
    assertThat(ReplicationSources.afterRewind(Optional.empty(), leader))
        .contains(new Upstream("node2", leader.host(), leader.port(), Optional.empty()));
  }

  @Test
  void pg_rewind_comes_before_a_new_copy() {
    assertThat(diverged(true, true, true).decision().actions())
        .singleElement()
        .isInstanceOf(Action.Rejoin.class);
  }

  @Test
  void without_pg_rewind_the_data_is_replaced_only_if_the_configuration_permits_it() {
    assertThat(diverged(false, false, true).decision().actions())
        .singleElement()
        .isInstanceOf(Action.Clone.class);
    decides(diverged(false, true, false), "log-diverged");
    assertThat(diverged(false, false, false).decision().reason())
        .endsWith("use_pg_rewind is off; reinitialize this member");
  }

  @Test
  void a_replica_that_only_waits_for_an_abandoned_timeline_is_restarted_and_keeps_its_data() {
    Seen seen =
        Seen.replica()
            .withWrongTarget()
            .settings(Settings.rewinding(new Rewind(false, true, true)));

    assertThat(seen.decision().actions()).singleElement().isInstanceOf(Action.Rejoin.class);
  }
}
