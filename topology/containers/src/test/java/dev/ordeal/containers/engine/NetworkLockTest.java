package dev.ordeal.containers.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.world.RealWorld;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Containers leave a network one at a time, because the engine would miscount them otherwise. */
class NetworkLockTest {
  private static final World WORLD = RealWorld.of(1);
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final List<Thread> threads = new ArrayList<>();
  private final CountDownLatch engineMayFinish = new CountDownLatch(1);

  /** Records its calls, and finishes them only when {@code engineMayFinish}. */
  private final RecordedEngine engine =
      new RecordedEngine(call -> {
        calls.add(call);
        if (!call.startsWith("inspectContainer")) {
          engineMayFinish.await();
        }
      });

  /** Returns once the call waits, for the engine or for the lock. */
  private void begin(MemberContainer container, Consumer<MemberContainer> work) {
    Thread thread = Thread.ofPlatform().daemon().start(() -> work.accept(container));
    threads.add(thread);
    while (thread.getState() != Thread.State.WAITING) {
      assertThat(thread.isAlive()).isTrue();
      WORLD.sleep(Duration.ofMillis(5));
    }
  }

  @AfterEach
  void awaitThreads() throws InterruptedException {
    engineMayFinish.countDown();
    for (Thread thread : threads) {
      assertThat(thread.join(LIMIT)).isTrue();
    }
  }

  @Test
  void one_container_leaves_at_a_time() {
    OwnNetwork network = engine.network();
    begin(engine.container(network, "a"), MemberContainer::remove);
    begin(engine.container(network, "b"), MemberContainer::remove);
    begin(engine.container(network, "c"), MemberContainer::kill);
    assertThat(calls).containsExactly("disconnectFromNetwork a");
  }

  @Test
  void none_joins_while_one_leaves() {
    OwnNetwork network = engine.network();
    begin(engine.container(network, "a"), MemberContainer::kill);
    begin(engine.container(network, "b"), MemberContainer::start);
    assertThat(calls).containsExactly("killContainer a", "inspectContainer b");
  }

  @Test
  void the_next_call_after_a_kill_waits_until_the_engine_has_finished_it() {
    OwnNetwork network = engine.network();
    engineMayFinish.countDown();
    engine.container(network, "a").kill();
    engine.container(network, "b").kill();
    engine.container(network, "c").remove();
    assertThat(calls)
        .containsExactly(
            "killContainer a",
            "inspectContainer a",
            "killContainer b",
            "inspectContainer b",
            "disconnectFromNetwork c",
            "removeContainer c");
  }

  @Test
  void containers_of_two_networks_do_not_wait_for_each_other() {
    begin(engine.container(engine.network(), "a"), MemberContainer::kill);
    begin(engine.container(engine.network(), "b"), MemberContainer::kill);
    assertThat(calls).containsExactly("killContainer a", "killContainer b");
  }
}
