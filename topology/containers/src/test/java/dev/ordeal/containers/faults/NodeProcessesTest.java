package dev.ordeal.containers.faults;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.containers.engine.RecordedEngine;
import dev.ordeal.environment.running.NoFaultTarget;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class NodeProcessesTest {
  private static final int KILLED = 137;

  private Runnable duringCommand = () -> {};
  private final RecordedEngine engine =
      new RecordedEngine(call -> {
        if (call.startsWith("execCreate")) {
          duringCommand.run();
        }
      });
  private final NodeProcesses processes = new NodeProcesses(engine.container("node1"));

  @Test
  void a_lookup_that_finds_nothing_leaves_the_fault_without_a_target() {
    engine.exitWith(1);

    assertThatThrownBy(processes::server)
        .isInstanceOf(NoFaultTarget.class)
        .hasMessage("no server runs in node1");
  }

  @Test
  void a_failed_command_does_not_mean_that_no_process_runs() {
    engine.exitWith(KILLED);

    assertThatThrownBy(processes::server).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> processes.runs("7")).isInstanceOf(IOException.class);
  }

  @Test
  void a_node_that_exits_during_the_lookup_has_no_target() {
    engine.exitWith(KILLED);
    duringCommand = engine::endContainers;

    assertThatThrownBy(processes::agent)
        .isInstanceOf(NoFaultTarget.class)
        .hasMessage("no agent runs in node1, which is exited");
  }
}
