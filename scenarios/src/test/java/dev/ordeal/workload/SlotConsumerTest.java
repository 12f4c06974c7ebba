package dev.ordeal.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.running.ChangeStream;
import dev.ordeal.environment.running.ChangeStream.Append;
import dev.ordeal.environment.running.ChangeStream.Batch;
import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.evidence.Event;
import dev.ordeal.language.ConsumerPlan;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SlotConsumerTest {
  /** Returns its batches, and then no changes. */
  private record Slot(Deque<Batch> batches) implements Sessions, ChangeStream {
    @Override
    public Session open(Entry entry, Duration limit) {
      throw new UnsupportedOperationException();
    }

    @Override
    public ChangeStream openChangeStream(String slot, Duration limit) {
      return this;
    }

    @Override
    public Batch read(Duration limit) {
      return batches.isEmpty()
          ? new Batch(List.of(), Optional.empty(), true, Optional.empty())
          : batches.removeFirst();
    }

    @Override
    public void confirm(Lsn position, Duration limit) {}

    @Override
    public void close() {}
  }

  private static Batch batch(String writer, long end, Optional<Lsn> emptied) {
    return new Batch(List.of(new Append(writer, 1)), Optional.of(new Lsn(end)), true, emptied);
  }

  @Test
  void rows_of_an_earlier_trial_do_not_count_even_if_a_failover_repeats_them() {
    Batch earlier = batch("earlier", 90, Optional.empty());
    Batch first = batch("w1", 110, Optional.of(new Lsn(100)));
    Batch second = batch("w2", 120, Optional.empty());
    var slot = new Slot(new ArrayDeque<>(List.of(earlier, first, second, earlier, first)));
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          var recorder = new MemoryRecorder(world);
          var consumer =
              new SlotConsumer(
                  world, recorder, slot, new ConsumerPlan("feed", Duration.ofSeconds(1), false));
          var tasks = world.group("consumer");
          tasks.spawn("consumer", consumer::run);
          world.sleep(Duration.ofSeconds(10));
          consumer.stop();
          tasks.kill();

          assertThat(recorder.events())
              .filteredOn(Event.ChangesReceived.class::isInstance)
              .extracting(event -> ((Event.ChangesReceived) event).writer())
              .containsExactly("w1", "w2");
        });
  }
}
