package dev.ordeal.agent.store;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.cycle.Lease;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.StoreCapability;
import dev.ordeal.agent.policy.model.TimelineClaim;
import dev.ordeal.agent.store.KeyValueStore.Entry;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** One agent's requests to a store without any capability. */
final class RenewalRecorderTest {
  private static final LeaseId MINE = new LeaseId("mine");
  private static final Entry MY_KEY = new Entry("node1", 1, MINE);

  private final Store store = new Store();

  /** Keys in memory; grants 10 s at most. */
  private static final class Store implements KeyValueStore {
    private final Map<String, Entry> keys = new TreeMap<>();
    private final Deque<Runnable> afterRead = new ArrayDeque<>();
    private long revision = 1;
    private int transactions;
    private boolean repeats;

    @Override
    public Set<StoreCapability> capabilities() {
      return Set.of();
    }

    @Override
    public Map<String, Entry> read(Duration limit) {
      Map<String, Entry> snapshot = new TreeMap<>(keys);
      Optional.ofNullable(afterRead.poll()).ifPresent(Runnable::run);
      return snapshot;
    }

    @Override
    public Outcome transact(String what, List<Condition> when, List<Write> then, Duration limit) {
      transactions++;
      if (!when.stream()
          .allMatch(each -> each.holdsFor(Optional.ofNullable(keys.get(each.key()))))) {
        return new Outcome(false, 0, false);
      }
      revision++;
      for (Write write : then) {
        switch (write) {
          case Write.Put put -> keys.put(put.key(), new Entry(put.value(), revision, put.lease()));
          case Write.Delete delete -> keys.remove(delete.key());
        }
      }
      boolean lost = repeats;
      repeats = false;
      return new Outcome(!lost, revision, lost);
    }

    @Override
    public Lease grant(Duration timeToLive, Duration limit) {
      return new Lease(MINE, Duration.ofSeconds(10));
    }

    @Override
    public boolean renew(LeaseId lease, Duration limit) {
      return true;
    }

    @Override
    public void watch(Watcher watcher) {}

    @Override
    public void close() {}
  }

  private void play(Consumer<Dcs> steps) {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Dcs dcs = new KeyValueDcs(world, store);
          dcs.grantLease(Duration.ofSeconds(30));
          steps.accept(dcs);
        });
  }

  @Test
  void a_replica_writes_nothing() {
    play(dcs -> {
      store.keys.put("leader", new Entry("node2", 1, new LeaseId("other")));
      dcs.read();
      assertThat(dcs.recordRenewal(MINE, false)).isFalse();
      assertThat(store.transactions).isZero();
    });
  }

  @Test
  void a_key_that_was_handed_over_is_recorded_once_before_the_agent_learns_of_it() {
    play(dcs -> {
      store.keys.put("leader", MY_KEY);
      assertThat(dcs.read().isLeader("node1")).isTrue();
      assertThat(store.keys.get("renewed"))
          .isEqualTo(new Entry("{\"lease\":\"mine\",\"ttl_ms\":10000}", 2, LeaseId.NONE));
      dcs.read();
      assertThat(store.transactions).isEqualTo(1);
      assertThat(dcs.recordRenewal(MINE, false)).isTrue();
    });
  }

  @Test
  void a_key_that_is_gone_before_it_could_be_recorded_is_never_shown() {
    play(dcs -> {
      store.keys.put("leader", MY_KEY);
      store.afterRead.add(() -> store.keys.remove("leader"));
      assertThat(dcs.read().leader()).isEmpty();
    });
  }

  @Test
  void a_read_from_before_the_acquisition_does_not_stop_the_records() {
    play(dcs -> {
      store.afterRead.add(() -> dcs.takeLeaderKey("node1", MINE, TimelineClaim.NONE));
      assertThat(dcs.read().leader()).isEmpty();
      assertThat(dcs.recordRenewal(MINE, false)).isTrue();
    });
  }

  @Test
  void a_deleted_key_fails_renewals_until_a_read_shows_it_and_a_released_one_does_not() {
    play(dcs -> {
      dcs.takeLeaderKey("node1", MINE, TimelineClaim.NONE);
      store.keys.remove("leader");
      assertThatThrownBy(() -> dcs.recordRenewal(MINE, false))
          .isInstanceOf(PortFailure.Refused.class);
      dcs.read();
      assertThat(dcs.recordRenewal(MINE, false)).isFalse();
      dcs.takeLeaderKey("node1", MINE, TimelineClaim.NONE);
      dcs.releaseLeaderKey("node1");
      assertThat(dcs.recordRenewal(MINE, false)).isFalse();
    });
  }

  @Test
  void without_shared_revisions_a_lost_answer_is_recognized_for_one_key_only() {
    play(dcs -> {
      store.repeats = true;
      assertThat(dcs.takeLeaderKey("node1", MINE, TimelineClaim.NONE)).isTrue();
      assertThat(requireNonNull(store.keys.get("renewed")).revision())
          .as("recorded again, since the key may be from an earlier request")
          .isGreaterThan(requireNonNull(store.keys.get("leader")).revision());
      store.repeats = true;
      assertThatThrownBy(() -> dcs.createInitialize("node1", ""))
          .isInstanceOf(PortFailure.Unavailable.class);
    });
  }
}
