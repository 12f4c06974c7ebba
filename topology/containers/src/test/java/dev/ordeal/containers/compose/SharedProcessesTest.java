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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedProcessesTest {
  private static final int KILLED = 137;

  private final List<String> calls = new ArrayList<>();
  private Runnable afterCall = () -> {};
  private final RecordedEngine engine =
      new RecordedEngine(call -> {
        calls.add(call);
        afterCall.run();
      });
  private final SharedProcesses processes =
      new SharedProcesses(engine.container("east"), engine.container("helper"), () -> {});

  /** Its helper has ended with the earlier container of the node. */
  private static SharedProcesses ofRestartedNode(boolean helperCanStart) {
    var runs = new AtomicBoolean();
    var restarted =
        new RecordedEngine(call -> {
          if (call.equals("startContainer helper")) {
            runs.set(helperCanStart);
          } else if (call.startsWith("execCreate") && !runs.get()) {
            throw new ConflictException("container is not running");
          }
        });
    return new SharedProcesses(
        restarted.container("east"), restarted.container("helper"), () -> {});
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
    engine.exitWith(KILLED);

    assertThatThrownBy(processes::server).isInstanceOf(IOException.class);
    assertThatThrownBy(processes::startAgent).isInstanceOf(IOException.class);
    assertThat(calls).doesNotContain("killContainer east");

    engine.endContainers();
    assertThatThrownBy(processes::server).isInstanceOf(NoFaultTarget.class);
  }

  /** The engine still reports it as running after the first listing was killed. */
  @Test
  void a_container_that_exits_during_the_listing_is_started_again() throws IOException {
    engine.exitWith(KILLED);
    afterCall =
        () -> {
          if (calls.stream().filter(call -> call.startsWith("execCreate")).count() == 2) {
            engine.endContainers();
          }
        };

    assertThat(processes.startAgent()).isEqualTo("container started");
  }
}
