package dev.ordeal.agent.policy.rules;

import static dev.ordeal.agent.policy.Decisions.decides;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.MemoryUpdate;
import dev.ordeal.agent.policy.PeersToAsk;
import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.Settings;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Impairment;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.SynchronousMode;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ServerSilentTest {
  private static final Duration LEASE = DynamicSettings.DEFAULTS.timing().timeToLive();
  private static final Action GIVE_UP = new Action.Demote(StopMode.IMMEDIATE, true);

  private static Seen silentFor(Duration time) {
    return Seen.leader().serverSilentFor(time).answers("node2", false, 1000);
  }

  @Test
  void a_leader_whose_server_is_silent_for_a_lease_gives_up_where_another_is_fit() {
    decides(silentFor(LEASE), "server-silent", GIVE_UP);
    assertThat(silentFor(LEASE.minusMillis(1)).decision().rule()).isEqualTo("leading");
    assertThat(Seen.leader().serverSilentFor(LEASE).silent("node2").decision().rule())
        .isEqualTo("leading");
  }

  @Test
  void no_lease_is_so_short_that_a_busy_server_counts_as_silent() {
    var shortest = Settings.timed(Duration.ofSeconds(2), Duration.ofSeconds(1));
    assertThat(silentFor(Duration.ofMillis(4999)).settings(shortest).decision().rule())
        .isEqualTo("leading");
    decides(silentFor(Duration.ofSeconds(5)).settings(shortest), "server-silent", GIVE_UP);
  }

  @Test
  void the_others_are_asked_only_then() {
    assertThat(PeersToAsk.addresses(Seen.leader().serverSilentFor(LEASE).now()))
        .containsOnlyKeys("node2", "node3");
    assertThat(PeersToAsk.addresses(Seen.leader().serverSilentFor(LEASE.minusMillis(1)).now()))
        .isEmpty();
  }

  /** Otherwise the checkpoint before a switchover would block while the server hangs. */
  @Test
  void it_ends_a_switchover_that_waits_for_the_server() {
    decides(silentFor(LEASE).job(Job.Kind.HAND_OVER), "server-silent", GIVE_UP);
    decides(silentFor(LEASE).job(Job.Kind.RESTART), "job-under-way");
  }

  private static Seen withoutConnectionsFor(Duration time) {
    return Seen.leader().takesNoConnectionsFor(time).answers("node2", false, 1000);
  }

  /** The postmaster hangs alone: the agent's own sessions go on, but no client can connect. */
  @Test
  void a_leader_whose_server_takes_no_new_connections_for_a_lease_gives_up_too() {
    decides(withoutConnectionsFor(LEASE), "server-silent", GIVE_UP);
    assertThat(withoutConnectionsFor(LEASE).decision().reason())
        .isEqualTo("demoting self because postgres does not accept new connections");
    assertThat(withoutConnectionsFor(LEASE.minusMillis(1)).decision().rule()).isEqualTo("leading");
    assertThat(Seen.leader().takesNoConnectionsFor(LEASE).silent("node2").decision().rule())
        .isEqualTo("leading");
    assertThat(PeersToAsk.addresses(Seen.leader().takesNoConnectionsFor(LEASE).now()))
        .containsOnlyKeys("node2", "node3");
  }

  /** Two connections in a row have to fail at least, however short the lease is. */
  @Test
  void a_busy_server_has_ten_seconds_to_take_a_connection() {
    var shortest = Settings.timed(Duration.ofSeconds(2), Duration.ofSeconds(1));
    assertThat(withoutConnectionsFor(Duration.ofMillis(9999)).settings(shortest).decision().rule())
        .isEqualTo("leading");
    decides(
        withoutConnectionsFor(Duration.ofSeconds(10)).settings(shortest), "server-silent", GIVE_UP);
  }

  @Test
  void in_maintenance_mode_it_keeps_leading() {
    assertThat(silentFor(LEASE).settings(Settings.paused()).decision().rule()).isEqualTo("leading");
  }

  private static Seen impaired(Impairment.Kind kind) {
    return Seen.leader().impaired(new Impairment(kind, "why", LEASE));
  }

  @Test
  void a_fault_that_every_candidate_shares_causes_no_failover() {
    Seen shared = impaired(Impairment.Kind.FAULT).peersImpaired().answers("node2", false, 1000);
    assertThat(shared.decision().rule()).isEqualTo("leading");
    Seen oneIsHealthy = impaired(Impairment.Kind.FAULT).answers("node3", false, 1000);
    decides(oneIsHealthy.peersImpaired().answers("node2", false, 1000), "server-silent", GIVE_UP);
  }

  @Test
  void a_warning_causes_no_failover() {
    assertThat(impaired(Impairment.Kind.WARNING).answers("node2", false, 1000).decision().rule())
        .isEqualTo("leading");
  }

  @Test
  void a_smart_shutdown_ends_in_a_restart_which_needs_no_candidate() {
    decides(
        impaired(Impairment.Kind.SHUTDOWN),
        "server-silent",
        new Action.Restart(true, Optional.empty()));
  }

  @Test
  void a_leader_whose_server_has_ended_on_an_unreadable_directory_releases_the_key() {
    decides(
        Seen.leader().brokenData().server(ServerState.CRASHED),
        "server-down",
        new Action.ReleaseLeaderKey());
  }

  @Test
  void an_agent_that_is_locked_out_from_its_start_says_so() {
    assertThat(impaired(Impairment.Kind.WARNING).server(ServerState.STARTING).decision().reason())
        .isEqualTo("postgres is starting; why");
  }

  @Test
  void a_primary_that_starts_on_a_hung_disk_does_not_wait_for_primary_start_timeout() {
    assertThat(PeersToAsk.addresses(starting(Impairment.Kind.FAULT).now()))
        .containsOnlyKeys("node2", "node3");
    decides(
        starting(Impairment.Kind.FAULT).answers("node2", false, 1000), "server-starting", GIVE_UP);
    decides(
        starting(Impairment.Kind.FAULT).peersImpaired().answers("node2", false, 1000),
        "server-starting");
  }

  @Test
  void a_primary_that_only_refuses_the_agent_outlasts_primary_start_timeout() {
    decides(lockedOutForLong().answers("node2", false, 1000), "server-starting");
    decides(
        lockedOutForLong().serverSilentFor(LEASE).answers("node2", false, 1000),
        "server-starting",
        GIVE_UP);
  }

  private static Seen lockedOutForLong() {
    Seen seen = Seen.leader().server(ServerState.STARTING).primary();
    return seen.remembers(MemoryUpdate.after(seen.now())).later(Duration.ofSeconds(301));
  }

  private static Seen starting(Impairment.Kind kind) {
    Seen seen = impaired(kind).server(ServerState.STARTING).job(Job.Kind.START);
    return seen.remembers(MemoryUpdate.after(seen.now()));
  }

  private static Seen impairedCandidate() {
    return Seen.replica()
        .neverLed()
        .noLeader()
        .at(1000)
        .referenceAgent("node3")
        .impaired(new Impairment(Impairment.Kind.FAULT, "why"));
  }

  @Test
  void a_candidate_that_cannot_serve_yields_only_to_a_healthy_one_with_as_much_wal() {
    assertThat(impairedCandidate().answers("node3", false, 999).decision().takesKey()).isTrue();
    assertThat(
            impairedCandidate().peersImpaired().answers("node3", false, 1000).decision().takesKey())
        .isTrue();
    assertThat(impairedCandidate().answers("node3", false, 1000).decision().reason())
        .isEqualTo("node3 has the same WAL position, and my server cannot serve");
  }

  @Test
  void a_leader_that_cannot_serve_keeps_a_successor_that_cannot_reconnect() {
    Seen seen =
        Seen.leader()
            .mode(SynchronousMode.ON, false, 1)
            .sync("node1", Set.of("node2"), 0)
            .names("node2", 10);
    assertThat(seen.decision().actions()).hasAtLeastOneElementOfType(Action.WriteSync.class);
    seen.impaired(new Impairment(Impairment.Kind.FAULT, "why", Duration.ofSeconds(5)));
    assertThat(seen.decision().actions()).doesNotHaveAnyElementsOfTypes(Action.WriteSync.class);
  }

  /** An earlier release would wait for the higher priority in turn. */
  @Test
  void a_candidate_that_cannot_serve_does_not_wait_for_a_lower_priority() {
    Seen preferred = impairedCandidate().tagged(Map.of("failover_priority", 2));
    assertThat(preferred.answers("node3", false, 1000).decision().takesKey()).isTrue();
  }

  @Test
  void a_synchronous_standby_takes_over_at_any_lag() {
    Seen seen =
        impaired(Impairment.Kind.FAULT)
            .mode(SynchronousMode.ON, false, 1)
            .sync("node1", Set.of("node2"), 0)
            .referenceAgent("node2");
    decides(seen.answers("node2", false, -2_000_000), "server-silent", GIVE_UP);
  }
}
