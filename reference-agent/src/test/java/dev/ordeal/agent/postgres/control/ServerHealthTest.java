package dev.ordeal.agent.postgres.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Impairment;
import dev.ordeal.agent.policy.model.Impairment.Kind;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.postgres.configuration.ConfigurationWriter;
import dev.ordeal.agent.postgres.configuration.ServerConfiguration;
import dev.ordeal.agent.postgres.process.ServerProcess;
import dev.ordeal.agent.postgres.process.ServerStateTracker;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.Role;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With the default settings: a timeout of 30 s, and a check every 10 s. */
final class ServerHealthTest {
  private static final class Node {
    final ServerStateTracker state = new ServerStateTracker();
    final Map<String, Exception> failing = new HashMap<>();
    final List<String> calls = new ArrayList<>();
    final World world;
    final TaskGroup group;
    final ServerHealth health;
    String hanging = "";
    boolean connectionsTimeOut;

    Node(World world) {
      this.world = world;
      group = world.group("agent");
      var ports =
          new ServerComponents.Ports(
              port(ServerProcess.class),
              port(DataFiles.class),
              new ServerConfiguration(port(ConfigurationWriter.class)),
              port(LocalQueries.class),
              port(UpstreamQueries.class));
      health = new ServerHealth(world, group, ports, state);
      state.answered();
      health.queryAnswered(Role.PRIMARY, Optional.of(new Lsn(0)));
      assertThat(health.impairment()).isEmpty();
    }

    private <T> T port(Class<T> type) {
      return type.cast(
          Proxy.newProxyInstance(
              type.getClassLoader(),
              new Class<?>[] {type},
              (_, method, _) -> call(method.getName())));
    }

    private Object call(String method) throws Exception {
      calls.add(method);
      if (connectionsTimeOut && method.equals("answersNewConnection")) {
        world.sleep(Duration.ofSeconds(5));
        return false;
      }
      while (hanging.equals(method)) {
        world.sleep(Duration.ofMillis(300));
      }
      Exception failure = failing.get(method);
      if (failure != null) {
        throw failure;
      }
      return true;
    }

    Optional<Impairment> after(int seconds) {
      world.sleep(Duration.ofSeconds(seconds));
      return health.impairment();
    }

    boolean isOverdueAfter(int seconds) {
      return after(seconds).filter(it -> it.isOverdue(DynamicSettings.DEFAULTS)).isPresent();
    }

    void refusesLogins(String sqlState) {
      failing.put("logIn", new SQLException("FATAL: no\n  Hint: none", sqlState));
    }
  }

  private static void on(Consumer<Node> test) {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          test.accept(new Node(world));
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"probeWalDisk", "answersNewConnection"})
  void a_check_that_hangs_is_reported_early_and_for_a_while_after_its_end(String method) {
    on(node -> {
      node.hanging = method;
      assertThat(node.after(12)).isEmpty();
      assertThat(node.after(4)).map(Impairment::kind).contains(Kind.FAULT);
      assertThat(node.isOverdueAfter(23)).isFalse();
      assertThat(node.isOverdueAfter(2)).isTrue();
      assertThat(node.calls).containsOnlyOnce(method);
      node.hanging = "";
      assertThat(node.isOverdueAfter(1)).isFalse();
      assertThat(node.after(5)).map(Impairment::kind).contains(Kind.FAULT);
      assertThat(node.after(5)).isEmpty();
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"42501", "58P01", "58030", "XX001"})
  void logins_that_fail_on_the_files_of_the_server_are_a_fault(String sqlState) {
    on(node -> {
      node.refusesLogins(sqlState);
      assertThat(node.after(11))
          .map(Impairment::reason)
          .contains("postgres refuses logins: FATAL: no");
      assertThat(node.isOverdueAfter(28)).isFalse();
      assertThat(node.isOverdueAfter(2)).isTrue();
    });
  }

  /** Password, pg_hba.conf, too many clients, memory, a dropped database, a removed socket. */
  @ParameterizedTest
  @ValueSource(strings = {"28P01", "28000", "53300", "53200", "3D000", "08001"})
  void other_refusals_are_only_reported(String sqlState) {
    on(node -> {
      node.refusesLogins(sqlState);
      assertThat(node.after(100))
          .contains(new Impairment(Kind.WARNING, "the agent cannot log in: FATAL: no"));
    });
  }

  @Test
  void a_slow_login_and_an_error_of_the_probe_file_are_only_reported() {
    on(node -> {
      node.hanging = "logIn";
      node.failing.put("probeWalDisk", new IOException("Permission denied"));
      assertThat(node.after(100)).map(Impairment::kind).contains(Kind.WARNING);
    });
  }

  @Test
  void a_disk_does_not_hang_while_the_server_flushes_wal() {
    on(node -> {
      node.hanging = "probeWalDisk";
      for (int position = 1; position < 10; position++) {
        assertThat(node.isOverdueAfter(20)).isFalse();
        node.health.queryAnswered(Role.PRIMARY, Optional.of(new Lsn(position)));
      }
      assertThat(node.isOverdueAfter(31)).isTrue();
    });
  }

  @Test
  void connections_that_keep_timing_out_are_a_fault() {
    on(node -> {
      node.connectionsTimeOut = true;
      assertThat(node.isOverdueAfter(30)).isFalse();
      assertThat(node.isOverdueAfter(20)).isTrue();
    });
  }

  @Test
  void time_in_which_the_agent_was_frozen_does_not_count() {
    on(node -> {
      node.hanging = "probeWalDisk";
      node.after(12);
      node.group.freeze();
      node.after(100);
      node.group.thaw();
      assertThat(node.isOverdueAfter(2)).isFalse();
    });
  }

  @Test
  void a_new_server_process_is_not_held_responsible() {
    on(node -> {
      node.refusesLogins("XX000");
      assertThat(node.isOverdueAfter(50)).isTrue();
      node.state.starting(ServerState.STARTING);
      assertThat(node.health.impairment()).isEmpty();
    });
  }

  @Test
  void a_smart_shutdown_differs_from_crash_recovery_by_its_open_sessions() {
    on(node -> {
      node.refusesLogins(LocalQueries.CANNOT_CONNECT_NOW);
      assertThat(node.after(11)).map(Impairment::kind).contains(Kind.SHUTDOWN);
      assertThat(node.calls).doesNotContain("close");
      node.health.queryFailed(new SQLException("in recovery", LocalQueries.CANNOT_CONNECT_NOW));
      assertThat(node.after(100)).isEmpty();
    });
  }

  @Test
  void the_agent_does_not_hold_up_the_smart_shutdown_of_a_standby() {
    on(node -> {
      node.health.queryAnswered(Role.REPLICA, Optional.empty());
      node.refusesLogins(LocalQueries.CANNOT_CONNECT_NOW);
      node.after(11);
      assertThat(node.calls).contains("close");
    });
  }

  @Test
  void a_slow_login_does_not_prolong_an_earlier_refusal() {
    on(node -> {
      node.refusesLogins("58030");
      node.after(11);
      node.hanging = "logIn";
      assertThat(node.after(100)).map(Impairment::kind).contains(Kind.WARNING);
    });
  }
}
