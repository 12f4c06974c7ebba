package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.ClusterRecord;
import dev.ordeal.agent.policy.model.ClusterStatus;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.Role;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A leader whose server does not finish starting after a requested restart. */
class RestartTimeoutTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  @Test
  void fails_over_after_the_timeout_of_the_request() {
    assertThat(releasedAfter(agent -> agent.restart(Map.of(), Optional.of(TIMEOUT))))
        .isBetween(TIMEOUT, TIMEOUT.plusSeconds(5));
  }

  @Test
  void fails_over_after_the_timeout_of_a_scheduled_request() {
    assertThat(
            releasedAfter(agent ->
                agent.scheduleRestart(Instant.EPOCH, Map.of("timeout", TIMEOUT.toSeconds()))))
        .isBetween(TIMEOUT, TIMEOUT.plusSeconds(5));
  }

  @Test
  void fails_over_after_primary_start_timeout_otherwise() {
    Duration configured = DynamicSettings.DEFAULTS.failover().primaryStartTimeout();
    assertThat(releasedAfter(agent -> agent.restart(Map.of(), Optional.empty())))
        .isBetween(configured, configured.plusSeconds(5));
  }

  /** The time from the request to the stop of the starting server, which precedes the release. */
  private static Duration releasedAfter(Consumer<Requests> request) {
    return SimulatedWorld.compute(
        1,
        SimulationLimits.USUAL,
        world -> {
          var server = new AtomicReference<>(primary());
          Mailbox<Moment> stops = world.mailbox();
          Postgres postgres =
              Ports.port(
                  Postgres.class,
                  method ->
                      switch (method) {
                        case "inspect" -> server.get();
                        case "stop" -> {
                          if (!Objects.requireNonNull(server.get()).isRunning()) {
                            stops.put(world.monotonic());
                          }
                          yield true;
                        }
                        case "startAsPrimary" -> {
                          server.set(Blank.server(ServerState.STARTING));
                          world.sleep(Duration.ofDays(1));
                          yield true;
                        }
                        case "status" -> Optional.of(status());
                        case "keptConfiguration", "process", "shutdownCheckpoint" ->
                            Optional.empty();
                        case "pendingRestart" -> Map.of();
                        case "keepSlots" -> new TreeMap<String, Lsn>();
                        default -> false;
                      });
          var standby =
              new PeerAnswer(
                  "node2",
                  true,
                  false,
                  Optional.of(new Lsn(1)),
                  Optional.of(1),
                  Tags.NONE,
                  false,
                  false,
                  false,
                  false,
                  ClusterRecord.NONE);
          Peers peers = Ports.port(Peers.class, _ -> new TreeMap<>(Map.of("node2", standby)));
          var node2 =
              new Member(
                  "node2",
                  "",
                  "http://node2:8008/patroni",
                  "running",
                  MemberRole.REPLICA,
                  Tags.NONE,
                  Member.unknown("node2").replication(),
                  Map.of(),
                  LeaseId.of(8));
          Dcs dcs = Ports.dcs(Views.ledBy("node1", node2, ClusterStatus.UNKNOWN), _ -> true);
          TaskGroup group = world.group("agent");
          var agent = new Agent(Ports.beside(Ports.parts(world, dcs, postgres), peers), group);
          agent.start();
          world.sleep(Duration.ofSeconds(5));
          Moment requested = world.monotonic();
          group.spawn("request", () -> request.accept(agent.requests()));
          Moment stopped = stops.take(Duration.ofMinutes(10)).orElseThrow();
          group.kill();
          return stopped.since(requested);
        });
  }

  private static Server primary() {
    Server blank = Blank.primary(Blank.server(ServerState.RUNNING));
    var data = new Server.Data(Server.DataDirectory.VALID, Optional.of("71"), false, false, false);
    return new Server(blank.state(), blank.role(), data, blank.wal(), blank.replication());
  }

  private static ServerStatus status() {
    var wal =
        new ServerStatus.Wal(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            false,
            Optional.empty());
    return new ServerStatus("", 170_000, Role.PRIMARY, 1, wal, Optional.empty(), List.of());
  }
}
