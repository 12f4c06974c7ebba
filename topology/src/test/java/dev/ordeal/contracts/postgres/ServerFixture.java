package dev.ordeal.contracts.postgres;

import dev.ordeal.agent.cycle.Postgres;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.world.Moment;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The test environment of the PostgreSQL contract: the servers of a few nodes. */
public interface ServerFixture {
  /** The maximum duration of any step. */
  Duration LIMIT = Duration.ofSeconds(30);

  Duration SECOND = Duration.ofSeconds(1);

  /** For a call that must time out, but only after it has connected. */
  Duration LOGIN_LIMIT = Duration.ofSeconds(4);

  /** Runs {@code body} and deletes all its data afterwards. */
  void at(TestBody body);

  /** Polls every {@code pace} until {@code condition} holds; fails after {@link #LIMIT}. */
  static void until(World world, Duration pace, BooleanSupplier condition) {
    Moment end = world.monotonic().plus(LIMIT);
    while (!condition.getAsBoolean()) {
      if (world.monotonic().isAfter(end)) {
        throw new AssertionError("not within " + LIMIT);
      }
      world.sleep(pace);
    }
  }

  /** The steps of one test. */
  interface TestBody {
    void run(Place place) throws Exception;
  }

  /** The outcome of a write. */
  enum Commit {
    ACKNOWLEDGED,
    REFUSED,
    UNKNOWN
  }

  /** A process that can be frozen alone. */
  enum ServerProcess {
    POSTMASTER,
    CHECKPOINTER,
    STARTUP
  }

  /** Three nodes with copies of one cleanly stopped cluster, and one without data. */
  interface Place {
    World world();

    Node one();

    Node two();

    Node three();

    Node blank();

    /** The settings that every server needs here to accept connections. */
    DynamicSettings settings();

    /** The same with an archive that all nodes share, and restore from. */
    DynamicSettings archiving();

    /** Whether the archive has the history file of {@code timeline}. */
    boolean isArchived(int timeline);

    /** Makes the commands that use the archive hang on all nodes, or lets them go on. */
    void stallArchive(boolean stalled);

    /** Waits until {@code condition} holds; fails after {@link ServerFixture#LIMIT}. */
    default void until(BooleanSupplier condition) {
      ServerFixture.until(world(), Duration.ofMillis(20), condition);
    }
  }

  /** A server with its agent's access and a client's. */
  interface Node {
    String name();

    Postgres postgres();

    /** The access of a new agent to the same server. */
    Postgres anotherAgent();

    String host();

    int port();

    /** Creates the table of the test rows. */
    void createTable();

    /** Writes a row over a new session within {@code limit}. */
    Commit write(long number, Duration limit);

    /** Tries to connect, and stays connected without a login until the end of the server. */
    void connectWithoutLogin();

    /** The visible rows in the order of their writes. */
    List<Long> rows();

    /** SIGKILL to all processes of the server. */
    void kill();

    /** Waits for a commit that waits for a standby; only a real client can be slow to log in. */
    default void awaitWaitingCommit() {}

    /** SIGKILL to the backend of a client that is writing. */
    void killBackend();

    /** Starts {@code promotion} as a task of {@code agent}, and returns while it is in progress. */
    void startPromotion(TaskGroup agent, Runnable promotion);

    /** SIGKILL to one server process; the restart of all of them undoes a promotion in progress. */
    void crash();

    /** Freezes all processes of the server until it is killed. */
    void freeze();

    /** Freezes one process; returns the action that resumes it. */
    Runnable freeze(ServerProcess process);

    /** Opens a session on this standby that the next WAL of {@code primary} conflicts with. */
    void holdUpReplay(Node primary);

    /** Whether the server has the history of {@code timeline}. */
    boolean hasHistoryOf(int timeline);

    /** Whether the server has WAL of {@code timeline}. */
    boolean hasWalOf(int timeline);

    /** Switches to a new WAL segment and removes the old ones. */
    void removeOldWal();

    /** This server as an upstream without a slot. */
    default Upstream upstream() {
      return new Upstream(name(), host(), port(), Optional.empty());
    }

    /** This server as an upstream with the slot of {@code reader}. */
    default Upstream upstream(Node reader) {
      return new Upstream(name(), host(), port(), Optional.of(reader.name()));
    }

    /** The node's member key in the store. */
    default Member member() {
      return new Member(
          name(),
          "postgres://" + host() + ":" + port() + "/postgres",
          "http://" + host() + ":8008/patroni",
          "running",
          MemberRole.REPLICA,
          Tags.NONE,
          new Member.Replication(Optional.empty(), Optional.empty(), Optional.empty()),
          Map.of(),
          LeaseId.NONE);
    }
  }
}
