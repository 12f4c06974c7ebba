package dev.ordeal.contracts.dcs;

import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.policy.model.StoreCapability;
import dev.ordeal.contracts.Lateness;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * The test environment of the store's contract: three running members without any keys, which grant
 * leases of 2 s to 60 s as requested.
 */
public interface StoreFixture {
  /** The default limit of every call, including renewals. */
  Duration LIMIT = Duration.ofSeconds(3);

  /** The maximum excess over a limit. */
  Duration SLACK = Duration.ofSeconds(1);

  /** For a lease whose end the test waits for. */
  Duration TIME_TO_LIVE = Duration.ofSeconds(2);

  /** For a lease that must outlast the test. */
  Duration LONG_LEASE = Duration.ofSeconds(60);

  /** The capabilities that the store is expected to declare. */
  Set<StoreCapability> capabilities();

  /** Runs {@code body}; all members run again afterwards. */
  void at(TestBody body);

  /** How much longer than {@link #LIMIT} the store may need to replace its leader. */
  default Duration slowElection() {
    return Duration.ZERO;
  }

  /** The steps of one test. */
  interface TestBody {
    void run(Place place) throws Exception;
  }

  /** A store with the clients of two agents of one cluster. */
  interface Place {
    World world();

    Dcs dcs();

    /** The client of another agent. */
    Dcs another();

    /** A client of another cluster, whose name has this one's as a prefix. */
    Dcs otherCluster();

    /** In the order in which {@link #dcs} initially tries them. */
    List<NodeName> members();

    /** The leader of the members. */
    NodeName leader();

    /** SIGKILL; its port refuses. */
    void kill(NodeName member);

    /** Starts it again after a {@link #kill}. */
    void start(NodeName member);

    /** Waits until a started or thawed member counts towards the majority. */
    default void awaitRejoin(NodeName member) {}

    /** SIGSTOP; its port does not respond. */
    void freeze(NodeName member);

    void thaw(NodeName member);

    /** An upper bound, plus the {@link Lateness} of this world. */
    default Duration atMost(Duration bound) {
      return bound.plus(Lateness.in(world()));
    }

    /** Waits until {@code condition} holds and returns the elapsed time; fails after the limit. */
    default Duration until(Duration limit, BooleanSupplier condition) {
      Moment begin = world().monotonic();
      while (!condition.getAsBoolean()) {
        if (world().monotonic().since(begin).compareTo(atMost(limit)) > 0) {
          throw new AssertionError("not within " + atMost(limit));
        }
        world().sleep(Duration.ofMillis(50));
      }
      return world().monotonic().since(begin);
    }

    /** The duration of {@code work}. */
    default Duration time(Runnable work) {
      Moment begin = world().monotonic();
      work.run();
      return world().monotonic().since(begin);
    }
  }
}
