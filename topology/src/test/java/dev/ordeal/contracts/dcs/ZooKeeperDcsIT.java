package dev.ordeal.contracts.dcs;

import dev.ordeal.agent.configuration.values.HostAndPort;
import dev.ordeal.agent.configuration.zookeeper.ZooKeeperSection;
import dev.ordeal.agent.policy.model.StoreCapability;
import dev.ordeal.agent.store.KeyValueDcs;
import dev.ordeal.agent.zookeeper.ZooKeeperAccess;
import dev.ordeal.containers.StoreContainers;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Runs the contract on a real ZooKeeper. Each test has its own cluster name. */
@Tag("container")
@Tag("full")
final class ZooKeeperDcsIT implements DcsContract {
  private static final StorePlan PLAN = StorePlan.usual(StoreKind.ZOOKEEPER, 3);
  private static final World WORLD = RealWorld.of(1);
  private static final AtomicInteger TEST_NUMBER = new AtomicInteger();
  private static final Duration START = Duration.ofSeconds(60);
  private static final String SERVING = "Mode: ";
  private static StoreContainers store;

  @BeforeAll
  static void start() {
    store = new StoreContainers(PLAN);
  }

  @AfterAll
  static void end() {
    store.close();
  }

  @Override
  public Set<StoreCapability> capabilities() {
    return Set.of(StoreCapability.SHARED_REVISIONS);
  }

  @Override
  public void at(TestBody body) {
    TaskGroup tasks = WORLD.group("agents");
    String scope = "story" + TEST_NUMBER.incrementAndGet() + ".";
    try (KeyValueDcs dcs = connect(tasks, scope, PLAN.members());
        KeyValueDcs another = connect(tasks, scope, PLAN.members());
        KeyValueDcs otherCluster = connect(tasks, scope + "2", PLAN.members())) {
      Place place = new RealPlace(dcs, another, otherCluster, new HashSet<>());
      place.until(
          START,
          () -> PLAN.members().stream().allMatch(member -> status(member).contains(SERVING)));
      place.until(
          Duration.ofSeconds(30),
          () -> OutageContract.answers(another) && OutageContract.answers(otherCluster));
      body.run(place);
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new AssertionError(e);
    } finally {
      store.allRun();
    }
  }

  private static KeyValueDcs connect(TaskGroup tasks, String scope, List<NodeName> members) {
    var section =
        ZooKeeperSection.only(
            members.stream()
                .map(store::endpoint)
                .map(endpoint -> new HostAndPort(endpoint.getHost(), endpoint.getPort()))
                .toList());
    var dcs =
        new KeyValueDcs(
            WORLD, new ZooKeeperAccess(WORLD, section, tasks, "/service", scope).store());
    dcs.useTiming(LIMIT, LIMIT);
    return dcs;
  }

  /** The answer to {@code srvr}; empty if there is none. */
  private static String status(NodeName member) {
    URI endpoint = store.endpoint(member);
    try (var socket = new Socket()) {
      socket.connect(new InetSocketAddress(endpoint.getHost(), endpoint.getPort()), 2_000);
      socket.setSoTimeout(2_000);
      socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      return "";
    }
  }

  private record RealPlace(
      KeyValueDcs dcs, KeyValueDcs another, KeyValueDcs otherCluster, Set<NodeName> killed)
      implements Place {
    @Override
    public World world() {
      return WORLD;
    }

    @Override
    public List<NodeName> members() {
      return PLAN.members();
    }

    @Override
    public NodeName leader() {
      return members().stream()
          .filter(member -> status(member).contains("Mode: leader"))
          .findFirst()
          .orElseThrow();
    }

    @Override
    public void kill(NodeName member) {
      store.member(member).kill();
      killed.add(member);
    }

    /**
     * Waits for the server's JVM, which takes seconds to start, and for its return to a majority.
     */
    @Override
    public void start(NodeName member) {
      store.member(member).start();
      killed.remove(member);
      String expected = killed.isEmpty() ? SERVING : "\n";
      until(START, () -> status(member).contains(expected));
    }

    /**
     * A thawed member still reports its old mode, but creates a session only with a majority. If
     * its leader froze while it was joining, it would not vote for twice {@code initLimit}.
     */
    @Override
    public void awaitRejoin(NodeName member) {
      try (KeyValueDcs alone = connect(WORLD.group("rejoin"), "rejoin", List.of(member))) {
        until(START, () -> OutageContract.answers(alone));
      }
    }

    @Override
    public void freeze(NodeName member) {
      store.member(member).pause();
    }

    @Override
    public void thaw(NodeName member) {
      store.member(member).resume();
    }
  }
}
