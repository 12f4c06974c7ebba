package dev.ordeal.live.probes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environment.SyncKey;
import dev.ordeal.environment.running.Probes.ProxyLine;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.NodeName;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProbeResultsTest {
  @Test
  void statistics_contain_servers_and_no_totals() {
    String csv =
        """
        # pxname,svname,scur,stot,status
        primary,FRONTEND,1,2,OPEN
        primary,node1,3,40,UP
        primary,node2,0,0,DOWN 1/2
        primary,BACKEND,3,40,UP
        """;
    assertThat(ProxyStatistics.lines(csv))
        .containsExactly(
            new ProxyLine("primary", new NodeName("node1"), true, 3, 40),
            new ProxyLine("primary", new NodeName("node2"), false, 0, 0));
    assertThatThrownBy(() -> ProxyStatistics.lines("# pxname,svname\n"))
        .hasMessageContaining("no column 'status'");
  }

  @Test
  void the_synchronous_standbys_are_read_from_the_store() {
    assertThat(
            SyncKey.standbys(Optional.of("{\"leader\":\"node1\",\"sync_standby\":\"node2,node3\"}"))
                .orElseThrow())
        .containsExactly(new NodeName("node2"), new NodeName("node3"));
    assertThat(SyncKey.standbys(Optional.of("{\"sync_standby\":null}")).orElseThrow()).isEmpty();
    assertThat(SyncKey.standbys(Optional.empty())).contains(List.of());
    assertThat(SyncKey.standbys(Optional.of("{damaged"))).as("unknown").isEmpty();
  }

  @Test
  void a_refusal_is_an_answer_and_a_missing_route_is_silence() {
    assertThat(ReachRules.of(new ConnectException("Connection refused"))).isEqualTo(Reach.REFUSED);
    assertThat(ReachRules.of(new SocketException("Connection reset"))).isEqualTo(Reach.REFUSED);
    assertThat(ReachRules.of(new NoRouteToHostException("No route"))).isEqualTo(Reach.SILENT);
    assertThat(ReachRules.of(new SocketTimeoutException("Connect timed out")))
        .isEqualTo(Reach.SILENT);
    assertThat(ReachRules.of(new IllegalStateException("odd"))).isEqualTo(Reach.FAILED);
  }

  @Test
  void only_errors_that_exclude_a_commit_prove_a_failure() {
    assertThat(ServerProbe.resultOf(new SQLException("read-only", "25006")))
        .isEqualTo(CommitResult.READ_ONLY);
    assertThat(ServerProbe.resultOf(new SQLException("terminating", "57P01")))
        .isEqualTo(CommitResult.SILENT);
    assertThat(
            ServerProbe.resultOf(
                new SQLException("refused", "08001", new ConnectException("Connection refused"))))
        .isEqualTo(CommitResult.REFUSED);
    assertThat(ServerProbe.resultOf(new SQLException("broken", "08006")))
        .isEqualTo(CommitResult.SILENT);
    assertThat(ServerProbe.resultOf(new SQLException("no table", "42P01")))
        .isEqualTo(CommitResult.FAILED);
  }

  @Test
  void a_server_without_a_health_check_is_up() {
    assertThat(
            ProxyStatistics.lines("# pxname,svname,status,scur,stot\nprimary,node1,no check,0,0\n"))
        .singleElement()
        .matches(line -> line.up());
  }

  @Test
  void statistics_that_were_cut_off_are_unreadable() {
    assertThatThrownBy(
            () -> ProxyStatistics.lines("# pxname,svname,status,scur,stot\nprimary,node1"))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
