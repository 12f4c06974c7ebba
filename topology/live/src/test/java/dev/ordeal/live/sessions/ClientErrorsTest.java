package dev.ordeal.live.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.ClientOutcome;
import java.sql.SQLWarning;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.util.PSQLWarning;
import org.postgresql.util.ServerErrorMessage;

class ClientErrorsTest {
  @ParameterizedTest
  @ValueSource(strings = {"25006", "23505", "40001", "40P01", "53100", "53300", "57014", "42P01"})
  void errors_after_a_rollback_are_definite(String state) {
    assertThat(ClientErrors.ofStatement(state)).isEqualTo(ClientOutcome.DEFINITE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"08006", "08003", "57P01", "57P02", "40003", "58030", "XX000", "01000"})
  void errors_after_a_possible_commit_are_indefinite(String state) {
    assertThat(ClientErrors.ofStatement(state)).isEqualTo(ClientOutcome.INDEFINITE);
  }

  @Test
  void an_error_without_sqlstate_is_indefinite() {
    assertThat(ClientErrors.ofStatement(null)).isEqualTo(ClientOutcome.INDEFINITE);
  }

  @Test
  void a_failed_connection_is_a_definite_error() {
    assertThat(ClientErrors.ofOpening()).isEqualTo(ClientOutcome.DEFINITE);
  }

  @Test
  void a_cancelled_wait_for_standbys_is_found_among_the_warnings() {
    SQLWarning warning = new SQLWarning("something else", "01000");
    assertThat(ClientErrors.isUnreplicated(warning)).isFalse();
    warning.setNextWarning(
        new SQLWarning("canceling wait for synchronous replication due to user request", "01000"));
    assertThat(ClientErrors.isUnreplicated(warning)).isTrue();
    assertThat(ClientErrors.isUnreplicated(null)).isFalse();
  }

  @Test
  void a_translated_warning_is_known_by_its_routine() {
    assertThat(ClientErrors.isUnreplicated(warningOf("SyncRepWaitForLSN"))).isTrue();
    assertThat(ClientErrors.isUnreplicated(warningOf("exec_stmt_raise"))).isFalse();
  }

  private static SQLWarning warningOf(String routine) {
    return new PSQLWarning(
        new ServerErrorMessage("SWARNUNG\0C01000\0Mabgebrochen\0R" + routine + "\0"));
  }
}
