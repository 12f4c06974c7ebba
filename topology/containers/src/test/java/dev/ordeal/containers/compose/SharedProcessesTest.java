package dev.ordeal.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.exception.ConflictException;
import dev.ordeal.containers.engine.RecordedEngine;
import dev.ordeal.environment.running.NoFaultTarget;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedProcessesTest {
  /** Its helper has ended with the earlier container of the node. */
  private static SharedProcesses ofRestartedNode(boolean helperCanStart) {
    var runs = new AtomicBoolean();
    var engine =
        new RecordedEngine(call -> {
          if (call.equals("startContainer helper")) {
            runs.set(helperCanStart);
          } else if (call.startsWith("execCreate") && !runs.get()) {
            throw new ConflictException("container is not running");
          }
        });
    return new SharedProcesses(engine.container("east"), engine.container("helper"), () -> {});
  }

  @Test
  void the_states_of_a_restarted_node_are_read(@TempDir Path folder) {
    ofRestartedNode(true).writeStates(folder);

    assertThat(folder.resolve("east.processes")).content().doesNotContain("unknown");
  }

  @Test
  void a_container_that_has_ended_is_not_described_by_the_error_of_the_engine(
      @TempDir Path folder) {
    ofRestartedNode(false).writeStates(folder);

    assertThat(folder.resolve("east.processes"))
        .hasContent("unknown: the container is stopped or paused");
  }

  @Test
  void a_failed_listing_does_not_mean_that_no_process_runs() {
    List<String> calls = new ArrayList<>();
    var engine = new RecordedEngine(calls::add);
    var processes =
        new SharedProcesses(engine.container("east"), engine.container("helper"), () -> {});
    engine.exitWith(137);

    assertThatThrownBy(processes::server).isInstanceOf(IOException.class);
    assertThatThrownBy(processes::startAgent).isInstanceOf(IOException.class);
    assertThat(calls).doesNotContain("killContainer east");

    engine.endContainers();
    assertThatThrownBy(processes::server).isInstanceOf(NoFaultTarget.class);
  }

  @Test
  void a_container_that_exits_during_the_listing_is_started_again() throws IOException {
    var listings = new AtomicInteger();
    var engine = new AtomicReference<RecordedEngine>();
    engine.set(
        new RecordedEngine(call -> {
          // The engine still reports it as running after the first listing was killed.
          if (call.startsWith("execCreate") && listings.incrementAndGet() == 2) {
            engine.get().endContainers();
          }
        }));
    engine.get().exitWith(137);
    var processes =
        new SharedProcesses(
            engine.get().container("east"), engine.get().container("helper"), () -> {});

    assertThat(processes.startAgent()).isEqualTo("container started");
  }
}
