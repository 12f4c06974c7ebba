package dev.ordeal.simulation;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.environment.running.Probes.CommitView;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.sensors.SamplingIntervals;
import dev.ordeal.sensors.Sensors;
import dev.ordeal.world.RealWorld;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * On real threads, the commit sensor does not wait for the recorder that it shares with clients.
 */
final class BlockedRecorderTest {
  private final CountDownLatch twentyWrites = new CountDownLatch(20);
  private final List<Thread> writes = new CopyOnWriteArrayList<>();

  private record CommitRecorder(Consumer<Event.CommitProbe> receiver) implements Recorder {
    @Override
    public void record(Event event) {
      if (event instanceof Event.CommitProbe probe) {
        receiver.accept(probe);
      }
    }

    @Override
    public long nowNs() {
      return System.nanoTime();
    }
  }

  private Sensors start(Consumer<Event.CommitProbe> receiver) {
    List<EnvironmentPlan> plans = new ArrayList<>();
    SimulationTestSupport.run("three-nodes", (_, environment) -> plans.add(environment.plan()));
    InvocationHandler onlyCommits =
        (proxy, method, arguments) ->
            switch (method.getName()) {
              case "canSee" -> arguments[0] == Sensor.COMMIT;
              case "commit" -> write();
              default -> InvocationHandler.invokeDefault(proxy, method, arguments);
            };
    var probes =
        (Probes)
            Proxy.newProxyInstance(
                Probes.class.getClassLoader(), new Class<?>[] {Probes.class}, onlyCommits);
    var sensors =
        new Sensors(
            RealWorld.of(1),
            new CommitRecorder(receiver),
            probes,
            plans.getFirst(),
            SamplingIntervals.USUAL);
    sensors.start();
    return sensors;
  }

  private CommitView write() {
    writes.add(Thread.currentThread());
    twentyWrites.countDown();
    return new CommitView(CommitResult.READ_ONLY, Optional.empty());
  }

  @Test
  void test_writes_continue_and_are_all_recorded_in_order() throws InterruptedException {
    var released = new CompletableFuture<Boolean>();
    List<Event.CommitProbe> recorded = new CopyOnWriteArrayList<>();
    Sensors sensors =
        start(probe -> {
          released.join();
          recorded.add(probe);
        });
    boolean continued = twentyWrites.await(20, SECONDS);
    released.complete(true);
    sensors.stop();

    assertThat(continued).as("test writes while the recorder is blocked").isTrue();
    assertThat(writes).noneMatch(Thread::isVirtual);
    assertThat(recorded)
        .hasSameSizeAs(writes)
        .filteredOn(probe -> probe.node().equals("node1"))
        .map(Event.CommitProbe::atNs)
        .isSorted();
  }

  @Test
  void a_test_write_that_cannot_be_recorded_fails_the_run() throws InterruptedException {
    List<Event> attempts = new CopyOnWriteArrayList<>();
    Sensors sensors =
        start(probe -> {
          attempts.add(probe);
          throw new IllegalStateException("disk full");
        });
    boolean continued = twentyWrites.await(20, SECONDS);

    assertThatThrownBy(sensors::stop).hasRootCauseMessage("disk full");
    assertThat(continued).isTrue();
    assertThat(attempts).hasSameSizeAs(writes);
  }
}
