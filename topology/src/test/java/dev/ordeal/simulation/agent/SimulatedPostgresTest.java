package dev.ordeal.simulation.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.cycle.Postgres;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Server.DataDirectory;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.contracts.postgres.Cluster;
import dev.ordeal.contracts.postgres.PostgresContract;
import dev.ordeal.contracts.postgres.Settings;
import dev.ordeal.environment.WalChain;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.simulation.network.Network;
import dev.ordeal.simulation.ports.DisturbedCalls;
import dev.ordeal.simulation.postgres.ArchiveAccess;
import dev.ordeal.simulation.postgres.SimulatedArchive;
import dev.ordeal.simulation.postgres.SimulatedServer;
import dev.ordeal.world.Moment;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.nodes.Node;

/** Runs the PostgreSQL contract on simulated servers. */
final class SimulatedPostgresTest implements PostgresContract {
  private static final String SAME_CLUSTER = "7000000000000000001";

  @Override
  public void at(TestBody body) {
    SimulatedWorld.run(7, SimulationLimits.USUAL, world -> body.run(new SimulatedNodes(world)));
  }

  /** The real tool is too fast for a test to interrupt it; see {@code rewind-broken-off.yaml}. */
  @Test
  void a_rewind_whose_source_dies_leaves_no_startable_server() {
    at(place -> {
      Node one = place.one();
      Node two = place.two();
      one.postgres().startAsPrimary(LIMIT, () -> true);
      one.kill();
      two.postgres().startAsPrimary(LIMIT, () -> true);
      TaskGroup others = place.world().group("others");
      others.spawn(
          "loss of the source",
          () -> {
            place.world().sleep(Duration.ofMillis(50));
            two.kill();
          });
      assertThatThrownBy(() -> one.postgres().rewind(two.upstream()))
          .isInstanceOf(PortFailure.Refused.class);
      assertThat(one.postgres().inspect().data().directory()).isEqualTo(DataDirectory.UNFINISHED);
      assertThatThrownBy(() -> one.postgres().startAsReplica(Optional.empty(), LIMIT))
          .isInstanceOf(PortFailure.class);
    });
  }

  /** With some seeds the promotion takes effect although its call fails. */
  @Test
  void a_promoted_server_that_hangs_is_taken_for_a_primary_whichever_calls_fail() {
    int failedButPromoted = 0;
    for (long seed = 1; seed <= 60; seed++) {
      failedButPromoted +=
          SimulatedWorld.compute(
              seed,
              SimulationLimits.USUAL,
              world -> {
                var nodes = new SimulatedNodes(world);
                Node two = Cluster.replicaLeftAlone(nodes);
                var calls = new DisturbedCalls(world, "two");
                Postgres postgres =
                    SimulatedServerNode.agent(
                        world, nodes.network, "two", nodes.servers::get, calls);
                assertThat(postgres.inspect().isReplica()).isTrue();

                calls.disturb(0.5);
                boolean failed = catchThrowable(() -> postgres.promote(2)) != null;
                calls.disturb(0);
                world.sleep(Duration.ofSeconds(5));
                boolean promoted = two.postgres().inspect().isPrimary();
                two.freeze();

                assertThat(postgres.inspect().isPrimary()).isEqualTo(promoted);
                return failed && promoted ? 1 : 0;
              });
    }
    assertThat(failedButPromoted).isPositive();
  }

  /** Some of the seeds make the signal for the fast shutdown fail. */
  @Test
  void a_stop_ends_long_before_its_limit_whichever_calls_fail() {
    for (long seed = 1; seed <= 40; seed++) {
      SimulatedWorld.run(
          seed,
          SimulationLimits.USUAL,
          world -> {
            var nodes = new SimulatedNodes(world);
            nodes.one().postgres().startAsPrimary(LIMIT, () -> true);
            var calls = new DisturbedCalls(world, "one");
            Postgres postgres =
                SimulatedServerNode.agent(world, nodes.network, "one", nodes.servers::get, calls);
            Moment begin = world.monotonic();

            calls.disturb(1);
            postgres.stop(StopMode.FAST, Duration.ofHours(1));

            assertThat(postgres.process()).isEmpty();
            assertThat(world.monotonic().since(begin)).isLessThan(LIMIT);
          });
    }
  }

  /** The real server would copy the placeholder; see {@code HistoryContract}. */
  @Test
  void a_standby_is_restarted_for_its_promotion_if_the_archive_has_a_placeholder_of_its_timeline() {
    SimulatedWorld.run(
        7,
        SimulationLimits.USUAL,
        world -> {
          var nodes = new SimulatedNodes(world);
          Postgres three = standbyOnSecondTimeline(nodes);
          var before = three.process();
          three.beforePromotion();
          assertThat(three.process()).isEqualTo(before);

          nodes.archive.put(WalChain.historyName(2), "# no entries\n");
          three.beforePromotion();

          assertThat(three.process()).isPresent().isNotEqualTo(before);
        });
  }

  /** The archive has other versions of the history files, and there is no restore_command. */
  @Test
  void segments_are_archived_although_the_archive_refuses_the_history_of_the_primary() {
    SimulatedWorld.run(
        7,
        SimulationLimits.USUAL,
        world -> {
          var nodes = new SimulatedNodes(world);
          Node two = Cluster.replicaLeftAlone(nodes);
          two.postgres().stop(StopMode.FAST, LIMIT);
          two.postgres().configure(Settings.archiving(nodes.settings(), "put", ""));
          two.postgres().startAsReplica(Optional.empty(), LIMIT);
          nodes.archive.put(WalChain.historyName(2), "theirs");
          nodes.archive.put(WalChain.historyName(3), "theirs");
          two.postgres().promote(3);
          two.postgres().inspect();
          var queue = Objects.requireNonNull(nodes.servers.get("two")).data().ready();
          queue.add(WalChain.segmentName(3, 1), "first");
          queue.add(WalChain.segmentName(3, 2), "second");

          nodes.until(() -> nodes.archive.get(WalChain.segmentName(3, 2)).isPresent());

          assertThat(nodes.archive.get(WalChain.segmentName(3, 1))).contains("first");
          assertThat(queue.names()).isEmpty();
        });
  }

  private static Postgres standbyOnSecondTimeline(Place place) {
    Node two = Cluster.replicaLeftAlone(place);
    two.postgres().promote(2);
    Postgres three = place.three().postgres();
    three.configure(place.archiving());
    three.startAsReplica(Optional.of(two.upstream()), LIMIT);
    place.until(() -> three.inspect().wal().timeline().equals(Optional.of(2)));
    two.kill();
    return three;
  }

  /** Connected simulated nodes. */
  private static final class SimulatedNodes implements Place {
    private final SimulatedWorld world;
    private final Network network;
    private final Map<String, SimulatedServer> servers = new HashMap<>();
    private final SimulatedArchive archive = new SimulatedArchive();
    private final Node one;
    private final Node two;
    private final Node three;
    private final Node blank;

    SimulatedNodes(SimulatedWorld world) {
      this.world = world;
      this.network = new Network(world, Delays.shipped());
      this.one = node("one", true);
      this.two = node("two", true);
      this.three = node("three", true);
      this.blank = node("blank", false);
    }

    private Node node(String name, boolean withData) {
      SimulatedServer server =
          new SimulatedServer(world, network, network.host(name), Delays.shipped(), archive);
      if (withData) {
        server.data().initialize(SAME_CLUSTER);
      }
      servers.put(name, server);
      return new SimulatedServerNode(world, network, server, name, servers::get);
    }

    @Override
    public SimulatedWorld world() {
      return world;
    }

    @Override
    public Node one() {
      return one;
    }

    @Override
    public Node two() {
      return two;
    }

    @Override
    public Node three() {
      return three;
    }

    @Override
    public Node blank() {
      return blank;
    }

    @Override
    public DynamicSettings archiving() {
      return Settings.archiving(settings(), "put", "get");
    }

    @Override
    public boolean isArchived(int timeline) {
      return archive.get(WalChain.historyName(timeline)).isPresent();
    }

    @Override
    public void stallArchive(boolean stalled) {
      var state = stalled ? ArchiveAccess.State.HANGING : ArchiveAccess.State.WORKING;
      servers.values().forEach(server -> server.archive().set(state, Duration.ZERO));
    }

    @Override
    public DynamicSettings settings() {
      return DynamicSettings.DEFAULTS;
    }
  }
}
