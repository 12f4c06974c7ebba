package dev.ordeal.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.exception.ConflictException;
import dev.ordeal.containers.engine.RecordedEngine;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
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
}
