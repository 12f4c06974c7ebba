package dev.ordeal.contracts.postgres;

import static dev.ordeal.contracts.postgres.RecoveryConflictContract.promotesWithRow;
import static dev.ordeal.contracts.postgres.RecoveryConflictContract.receivesRow;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.cycle.Postgres;
import dev.ordeal.names.Lsn;
import java.sql.Connection;
import org.junit.jupiter.api.Test;

/**
 * What users' locks and settings do to a vote and a promotion. The simulation has no catalogs, so
 * these tests run only on {@link RealServers}.
 */
interface UserSessionsContract extends ServerFixture {
  @Test
  default void open_sessions_vote_and_promote_despite_locks_on_shared_catalogs() {
    at(place -> {
      Postgres agent = standby(place).postgres();
      agent.reload(place.settings());
      Lsn end = primaryDiesLocking(place, "pg_authid, pg_database");

      assertThat(agent.disconnect(LIMIT).position().orElseThrow()).isGreaterThanOrEqualTo(end);
      promotesWithRow(place, () -> agent.promote(2));
    });
  }

  @Test
  default void a_lock_that_blocks_statements_does_not_prevent_an_election() {
    at(place -> {
      Postgres agent = standby(place).postgres();
      agent.reload(place.settings());
      Lsn end = primaryDiesLocking(place, "pg_proc, pg_class");

      isElected(place, agent, end);
    });
  }

  @Test
  default void a_lock_that_blocks_logins_after_a_restart_does_not_prevent_an_election() {
    at(place -> {
      RealNode two = standby(place);
      Lsn end = primaryDiesLocking(place, "pg_authid");
      DelayedReplayContract.restartAlone(place, two);
      place.world().sleep(SECOND);

      isElected(place, two.postgres(), end);
    });
  }

  @Test
  default void a_conflicting_query_is_ended_although_a_lock_blocks_logins() {
    at(place -> {
      RealNode two = standby(place);
      RealNode one = (RealNode) place.one();
      two.readsReport(one, "LOCK report IN ACCESS SHARE MODE");
      Lsn end = primaryDiesLocking(place, "pg_authid, report");
      Postgres agent = two.anotherAgent();
      agent.configure(place.settings());

      isElected(place, agent, end);
    });
  }

  @Test
  default void an_old_snapshot_does_not_hold_up_a_promotion_and_idle_sessions_stay() {
    at(place -> {
      RealNode two = standby(place);
      RealNode one = (RealNode) place.one();
      Connection idle = two.keepsSession("SELECT 1");
      two.readsReport(one, "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; TABLE report");
      one.run("UPDATE report SET n = 0", "VACUUM report");
      receivesRow(place, two);

      promotesWithRow(place, () -> two.postgres().promote(2));
      assertThat(idle.isValid(0)).isTrue();
    });
  }

  @Test
  default void a_pinned_buffer_does_not_hold_up_a_promotion() {
    at(place -> {
      RealNode two = standby(place);
      RealNode one = (RealNode) place.one();
      two.readsReport(one, "DECLARE pin CURSOR FOR TABLE report; FETCH pin");
      one.run("BEGIN; INSERT INTO report VALUES (0); ROLLBACK", "VACUUM report");
      receivesRow(place, two);

      promotesWithRow(place, () -> two.postgres().promote(2));
    });
  }

  @Test
  default void paused_replay_prevents_a_vote_in_a_ballot_but_no_election() {
    at(place -> {
      RealNode two = standby(place);
      two.run("SELECT pg_wal_replay_pause()");
      Lsn end = receivesRow(place, two);
      place.one().kill();

      assertThatThrownBy(() -> two.postgres().disconnect(LOGIN_LIMIT))
          .hasMessageContaining("still replaying");
      isElected(place, two.postgres(), end);
    });
  }

  @Test
  default void settings_of_the_role_do_not_apply_to_the_agent() {
    at(place -> {
      RealNode two = standby(place);
      RealNode one = (RealNode) place.one();
      one.run(
          "ALTER ROLE postgres SET default_transaction_isolation = serializable",
          "ALTER ROLE postgres SET role = replicator",
          "ALTER ROLE postgres SET statement_timeout = 1",
          "ALTER ROLE postgres SET idle_session_timeout = '1s'");
      Lsn end = one.postgres().inspect().wal().position().orElseThrow();
      place.until(
          () -> two.postgres().inspect().wal().replayed().orElseThrow().compareTo(end) >= 0);
      Postgres agent = two.anotherAgent();
      agent.configure(place.settings());

      assertThat(agent.disconnect(LIMIT).position()).isPresent();
      place.world().sleep(SECOND.multipliedBy(2));
      agent.promote(2);
      assertThat(agent.inspect().isPrimary()).isTrue();
    });
  }

  private static RealNode standby(Place place) {
    Cluster.replica(place, place.two(), Cluster.primary(place));
    return (RealNode) place.two();
  }

  /** Returns the end of row 1, which is committed before the lock is taken. */
  private static Lsn primaryDiesLocking(Place place, String tables) {
    RealNode one = (RealNode) place.one();
    Cluster.writes(one, 1);
    Lsn end = one.postgres().inspect().wal().position().orElseThrow();
    one.keepsSession("BEGIN; LOCK " + tables + "; SELECT pg_switch_wal()");
    place.world().sleep(SECOND.multipliedBy(2));
    one.kill();
    return end;
  }

  /** Node two reports its WAL to its peers and to its own cycle, and can be promoted. */
  private static void isElected(Place place, Postgres agent, Lsn end) {
    place.until(() -> agent.status().isPresent());
    assertThat(agent.status().orElseThrow().wal().received().orElseThrow())
        .isGreaterThanOrEqualTo(end);
    assertThat(agent.inspect().isReplica()).isTrue();
    assertThat(agent.inspect().wal().position().orElseThrow()).isGreaterThanOrEqualTo(end);
    promotesWithRow(place, () -> agent.promote(2));
  }
}
