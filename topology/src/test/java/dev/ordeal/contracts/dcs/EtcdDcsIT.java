package dev.ordeal.contracts.dcs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.etcd.EtcdAccess;
import dev.ordeal.agent.etcd.EtcdSettings;
import dev.ordeal.agent.store.KeyValueDcs;
import dev.ordeal.containers.StoreContainers;
import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.environment.plan.StoreTimers;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the contract on a real etcd. Each test has its own cluster name, and so its own prefix. */
@Tag("container")
@Tag("full")
final class EtcdDcsIT implements EtcdContract {
  private static final List<NodeName> MEMBERS =
      List.of(new NodeName("etcd1"), new NodeName("etcd2"), new NodeName("etcd3"));
  private static final World WORLD = RealWorld.of(1);
  private static final AtomicInteger TEST_NUMBER = new AtomicInteger();
  private static final Duration SLOW_ELECTION = Duration.ofSeconds(9);
  private static StoreContainers store;

  @BeforeAll
  static void start() {
    store =
        new StoreContainers(
            new StorePlan(
                MEMBERS,
                new StoreTimers.Etcd(Duration.ofMillis(50), Duration.ofMillis(500), true)));
  }

  @AfterAll
  static void end() {
    store.close();
  }

  /** On a busy machine an election can take several rounds. */
  @Override
  public Duration slowElection() {
    return SLOW_ELECTION;
  }

  @Override
  public void at(TestBody body) {
    TaskGroup tasks = WORLD.group("agents");
    String scope = "story" + TEST_NUMBER.incrementAndGet() + ".";
    try (KeyValueDcs dcs = connect(tasks, scope);
        KeyValueDcs another = connect(tasks, scope);
        KeyValueDcs otherCluster = connect(tasks, scope + "2")) {
      Place place = new RealPlace(dcs, another, otherCluster);
      place.until(
          Duration.ofSeconds(30),
          () -> OutageContract.answers(another) && OutageContract.answers(otherCluster));
      body.run(place);
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new AssertionError(e);
    } finally {
      tasks.kill();
      store.allRun();
    }
  }

  @Test
  void the_watch_leaves_out_member_keys() {
    at(place -> {
      Mailbox<String> changes = startWatch(place);
      place.another().writeMember("node2", Map.of(), place.another().grantLease(LONG_LEASE).id());
      place.another().writeInitialize("71");

      assertThat(WatchContract.changesWithin(place, changes, Duration.ofSeconds(2)))
          .containsExactly("initialize");
    });
  }

  private static KeyValueDcs connect(TaskGroup tasks, String scope) {
    EtcdSettings settings =
        new EtcdSettings(
            MEMBERS.stream().map(store::endpoint).toList(),
            Optional.empty(),
            Optional.empty(),
            true,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    KeyValueDcs dcs =
        new KeyValueDcs(WORLD, new EtcdAccess(WORLD, settings, tasks, "/service", scope).store());
    dcs.useTiming(LIMIT.plus(SLOW_ELECTION), LIMIT.plus(SLOW_ELECTION));
    return dcs;
  }

  private record RealPlace(KeyValueDcs dcs, KeyValueDcs another, KeyValueDcs otherCluster)
      implements Place {
    @Override
    public World world() {
      return WORLD;
    }

    @Override
    public List<NodeName> members() {
      return MEMBERS;
    }

    @Override
    public NodeName leader() {
      return MEMBERS.stream().filter(RealPlace::leads).findFirst().orElseThrow();
    }

    /** From the fifth column of {@code etcdctl endpoint status}. */
    private static boolean leads(NodeName member) {
      ExecAnswer answer =
          store
              .member(member)
              .exec("etcd", Duration.ofSeconds(10), "etcdctl", "endpoint", "status");
      return answer.ok() && answer.output().split(", ")[4].equals("true");
    }

    @Override
    public void kill(NodeName member) {
      store.member(member).kill();
    }

    @Override
    public void start(NodeName member) {
      store.member(member).start();
    }

    @Override
    public void awaitRejoin(NodeName member) {
      Duration limit = Duration.ofSeconds(30);
      until(
          limit,
          () -> store.member(member).exec("etcd", limit, "etcdctl", "endpoint", "health").ok());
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
