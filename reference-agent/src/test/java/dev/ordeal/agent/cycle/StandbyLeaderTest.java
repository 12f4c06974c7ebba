package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.ClusterStatus;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.TimelineClaim;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.Role;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

/** node1 is the leader of a standby cluster for one minute. */
class StandbyLeaderTest {
  private static final Map<String, Object> FOLLOWING =
      Map.of("ttl", 5, "standby_cluster", Map.of("host", "far"));
  private static final Map<String, Object> ALONE = Map.of("ttl", 5);
  private static final Duration HALF = Duration.ofSeconds(30);

  @Test
  void the_callback_and_the_member_key_name_the_role_standby_leader() {
    List<String> done = done(Optional.of(FOLLOWING));
    assertThat(done)
        .contains("callback on_role_change " + MemberRole.STANDBY_LEADER, "role standby_leader");
    assertThat(done).noneMatch(each -> each.startsWith("promote"));
    assertThat(done).anyMatch(each -> each.startsWith("follow") && each.contains("host=far"));
  }

  @Test
  void it_is_promoted_when_the_cluster_becomes_independent() {
    assertThat(done(Optional.of(ALONE))).anyMatch(each -> each.startsWith("promote"));
  }

  @Test
  void a_lost_configuration_does_not_cause_a_promotion() {
    assertThat(done(Optional.empty())).noneMatch(each -> each.startsWith("promote"));
  }

  /**
   * The agent's calls to its server and its published roles.
   *
   * @param later the key {@code config} in the second half of the time
   */
  private static List<String> done(Optional<Map<String, Object>> later) {
    return SimulatedWorld.compute(
        1,
        SimulationLimits.USUAL,
        world -> {
          List<String> done = new ArrayList<>();
          var begin = world.monotonic();
          BiFunction<String, Object[], Object> store =
              (method, arguments) ->
                  switch (method) {
                    case "read" ->
                        ledByMe(
                            world.monotonic().since(begin).compareTo(HALF) < 0
                                ? Optional.of(FOLLOWING)
                                : later);
                    case "grantLease" -> LeaseId.of(7);
                    case "writeMember" -> {
                      done.add("role " + ((Map<?, ?>) arguments[1]).get("role"));
                      yield true;
                    }
                    default -> true;
                  };
          BiFunction<String, Object[], Object> server =
              (method, arguments) ->
                  switch (method) {
                    case "inspect" -> REPLICA;
                    case "status", "keptConfiguration", "process", "compareWal" -> Optional.empty();
                    case "pendingRestart" -> Map.of();
                    case "keepSlots" -> new TreeMap<>();
                    case "removeFragments" -> List.of();
                    case "follow", "callback" -> done.add(call(method, arguments));
                    case "promote" -> {
                      done.add(call(method, arguments));
                      world.sleep(HALF.multipliedBy(2));
                      yield true;
                    }
                    default -> false;
                  };
          var group = world.group("agent");
          var parts =
              Ports.parts(
                  world,
                  Configured.READER,
                  Ports.portOf(Dcs.class, store),
                  Ports.portOf(Postgres.class, server));
          new Agent(parts, group).start();
          world.sleep(HALF.multipliedBy(2));
          group.kill();
          return done;
        });
  }

  private static String call(String method, Object[] arguments) {
    return method + " " + String.join(" ", Arrays.stream(arguments).map(String::valueOf).toList());
  }

  static final Server REPLICA =
      new Server(
          ServerState.RUNNING,
          Optional.of(Role.REPLICA),
          new Server.Data(Server.DataDirectory.VALID, Optional.of("71"), false, true, false),
          new Server.Wal(
              Optional.of(1),
              Optional.of(new Lsn(1000)),
              Optional.of(new Lsn(1000)),
              Optional.of(new Lsn(1000))),
          new Server.Replication(Optional.empty(), true, List.of(), ""));

  private static StoreView ledByMe(Optional<Map<String, Object>> configuration) {
    return ledBy("node1", configuration);
  }

  static StoreView ledBy(String name, Optional<Map<String, Object>> configuration) {
    return new StoreView(
        Optional.of(new LeaderKey(name, LeaseId.of(7), 5)),
        new TreeMap<>(),
        new StoreView.Configuration(configuration, 1),
        Optional.of("71"),
        Optional.empty(),
        new StoreView.Timelines(Optional.empty(), TimelineClaim.NONE),
        0,
        ClusterStatus.UNKNOWN,
        SyncState.ABSENT,
        Map.of());
  }
}
