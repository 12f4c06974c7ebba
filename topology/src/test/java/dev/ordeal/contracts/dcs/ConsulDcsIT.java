package dev.ordeal.contracts.dcs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.configuration.consul.ConsulSection;
import dev.ordeal.agent.consul.ConsulAgent;
import dev.ordeal.agent.consul.ConsulStore;
import dev.ordeal.agent.cycle.AgentMessages;
import dev.ordeal.agent.cycle.Lease;
import dev.ordeal.agent.json.Json;
import dev.ordeal.agent.policy.model.StoreCapability;
import dev.ordeal.agent.store.KeyValueDcs;
import dev.ordeal.containers.StoreContainers;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the contract on three real Consul servers, without client agents. Each test has its own
 * cluster name, and so its own prefix.
 */
@Tag("container")
@Tag("full")
final class ConsulDcsIT implements DcsContract {
  private static final StorePlan PLAN = StorePlan.usual(StoreKind.CONSUL, 3);
  private static final World WORLD = RealWorld.of(1);
  private static final AtomicInteger TEST_NUMBER = new AtomicInteger();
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
    return EnumSet.of(StoreCapability.HANDOVER, StoreCapability.SHARED_REVISIONS);
  }

  /**
   * With the lowest {@code raft_multiplier}, the servers notice the loss of their leader after 1 to
   * 3 s, and a split vote costs up to 2 s more.
   */
  @Override
  public Duration slowElection() {
    return Duration.ofSeconds(7);
  }

  @Test
  void a_session_below_session_ttl_min_is_granted_for_longer() {
    at(place -> {
      Lease lease = place.dcs().grantLease(Duration.ofSeconds(1));
      assertThat(lease.timeToLive()).isEqualTo(Duration.ofSeconds(2));
      assertThat(lease.limitedBy()).contains("Consul's session_ttl_min");
    });
  }

  @Test
  void a_session_depends_on_no_health_check() {
    at(place -> {
      Lease lease = place.dcs().grantLease(Duration.ofSeconds(30));
      assertThat(get(place.leader(), "/v1/session/info/" + lease.id()))
          .contains("\"TTL\":\"15s\"", "\"Behavior\":\"delete\"", "\"LockDelay\":1000000,")
          .doesNotContain("serfHealth");
    });
  }

  @Override
  public void at(TestBody body) {
    TaskGroup tasks = WORLD.group("agents");
    String scope = "story" + TEST_NUMBER.incrementAndGet() + ".";
    try (KeyValueDcs dcs = connect(tasks, scope);
        KeyValueDcs another = connect(tasks, scope);
        KeyValueDcs otherCluster = connect(tasks, scope + "2")) {
      Place place = new RealPlace(dcs, another, otherCluster);
      place.until(Duration.ofSeconds(30), ConsulDcsIT::isHealthy);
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

  private static KeyValueDcs connect(TaskGroup tasks, String scope) throws IOException {
    List<ConsulAgent> agents = new ArrayList<>();
    for (NodeName member : PLAN.members()) {
      agents.add(new ConsulAgent(WORLD, ConsulSection.at(store.endpoint(member))));
    }
    var dcs =
        new KeyValueDcs(
            WORLD, new ConsulStore(WORLD, agents, tasks, "/service", scope, "node1", new NoLog()));
    dcs.useTiming(LIMIT, LIMIT);
    return dcs;
  }

  /** Whether every server reaches the leader, and is in the catalog, which sessions require. */
  private static boolean isHealthy() {
    try {
      return PLAN.members().stream()
          .allMatch(member -> get(member, "/v1/health/node/" + member).contains("\"passing\""));
    } catch (UncheckedIOException e) {
      return false;
    }
  }

  private static String get(NodeName member, String path) {
    try {
      URLConnection connection = store.endpoint(member).resolve(path).toURL().openConnection();
      connection.setConnectTimeout((int) LIMIT.toMillis());
      connection.setReadTimeout((int) LIMIT.toMillis());
      try (InputStream body = connection.getInputStream()) {
        return new String(body.readAllBytes(), StandardCharsets.UTF_8);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Only service registration writes to the log. */
  private static final class NoLog implements AgentMessages {
    @Override
    public void info(String message) {}

    @Override
    public void warning(String message) {}

    @Override
    public void error(String message) {}

    @Override
    public void internalError(String what, RuntimeException error) {
      throw error;
    }
  }

  private record RealPlace(KeyValueDcs dcs, KeyValueDcs another, KeyValueDcs otherCluster)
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
      return members().stream().filter(RealPlace::leads).findFirst().orElseThrow();
    }

    private static boolean leads(NodeName member) {
      return Json.object(get(member, "/v1/agent/self")).orElseThrow().get("Stats")
              instanceof Map<?, ?> statistics
          && statistics.get("consul") instanceof Map<?, ?> consul
          && "true".equals(consul.get("leader"));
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
    public void freeze(NodeName member) {
      store.member(member).pause();
    }

    @Override
    public void thaw(NodeName member) {
      store.member(member).resume();
    }
  }
}
