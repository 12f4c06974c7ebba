package dev.ordeal.contracts.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.cycle.Postgres;
import dev.ordeal.agent.policy.model.Progress;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.contracts.postgres.ServerFixture.Commit;
import dev.ordeal.contracts.postgres.ServerFixture.Node;
import dev.ordeal.contracts.postgres.ServerFixture.Place;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.Mailbox;
import java.time.Duration;
import java.util.Optional;

/** Common initial states and waits of the tests. */
public final class Cluster {
  private Cluster() {}

  /** Node one runs as a primary with an empty table. */
  static Node primary(Place place) {
    Node one = place.one();
    one.postgres().configure(place.settings());
    one.postgres().startAsPrimary(ServerFixture.LIMIT, () -> true);
    one.createTable();
    return one;
  }

  /** Starts {@code node} as a replica and waits until it has caught up with {@code source}. */
  static void replica(Place place, Node node, Node source) {
    node.postgres().configure(place.settings());
    node.postgres().startAsReplica(Optional.of(source.upstream()), ServerFixture.LIMIT);
    catchesUp(place, node, source);
  }

  /** Node one is primary; two and three are its replicas. */
  static Node primaryOfTwo(Place place) {
    Node one = primary(place);
    replica(place, place.two(), one);
    replica(place, place.three(), one);
    return one;
  }

  /** Node two is a replica whose primary, node one, has stopped; both have the same rows. */
  public static Node replicaLeftAlone(Place place) {
    Node one = primary(place);
    Node two = place.two();
    replica(place, two, one);
    one.postgres().stop(StopMode.IMMEDIATE, ServerFixture.LIMIT);
    return two;
  }

  /** Waits until {@code replica} streams and has replayed the current WAL of {@code source}. */
  static void catchesUp(Place place, Node replica, Node source) {
    Lsn end = source.postgres().inspect().wal().position().orElseThrow();
    place.until(() -> {
      Server seen = replica.postgres().inspect();
      return seen.replication().streaming()
          && seen.wal().replayed().filter(at -> at.compareTo(end) >= 0).isPresent();
    });
  }

  /** Removes the upstream of {@code replica} and waits until it has stopped streaming. */
  static void stopsStreaming(Place place, Node replica) {
    replica.postgres().follow(Optional.empty());
    place.until(() -> !replica.postgres().inspect().replication().streaming());
  }

  /**
   * Checks that {@code source} rejects {@code replica}, which receives no new WAL. A single check
   * of the streaming state is not enough: PostgreSQL reports it during each attempt, from the login
   * to the rejection (walreceiver.c).
   */
  static void receivesNothing(Place place, Node replica, Node source) {
    writes(source, 7);
    Lsn end = source.postgres().inspect().wal().position().orElseThrow();
    place.world().sleep(Duration.ofSeconds(1));
    place.until(() -> !replica.postgres().inspect().replication().streaming());
    assertThat(replica.postgres().inspect().wal().replayed())
        .hasValueSatisfying(at -> assertThat(at).isLessThan(end));
  }

  /**
   * Node one is primary and has row 1, as has node three; node two no longer streams and lacks that
   * row.
   */
  static Node primaryAheadOfTwo(Place place) {
    Node one = primaryOfTwo(place);
    stopsStreaming(place, place.two());
    writes(one, 1);
    catchesUp(place, place.three(), one);
    return one;
  }

  static void writes(Node node, long number) {
    assertThat(node.write(number, ServerFixture.LIMIT)).isEqualTo(Commit.ACKNOWLEDGED);
  }

  /** Waits for a second without progress, in which {@code meanwhile} runs. */
  static void awaitStandstill(Place place, Postgres postgres, Runnable meanwhile) {
    place.until(() -> {
      Progress before = postgres.progress().orElseThrow();
      meanwhile.run();
      place.world().sleep(ServerFixture.SECOND);
      return postgres.progress().orElseThrow().equals(before);
    });
  }

  /** The mailbox receives whether {@code work} has failed. */
  static Mailbox<Boolean> inBackground(Place place, Runnable work) {
    Mailbox<Boolean> failed = place.world().mailbox();
    place
        .world()
        .group("agent")
        .spawn("work", () -> failed.put(catchThrowable(work::run) instanceof PortFailure));
    return failed;
  }
}
