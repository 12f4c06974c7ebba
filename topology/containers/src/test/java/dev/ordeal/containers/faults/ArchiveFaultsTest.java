package dev.ordeal.containers.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.running.InjectedFault;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ArchiveFaultsTest {
  private boolean running = true;
  private Optional<String> effect = Optional.of("slow");

  private Optional<String> ask() throws IOException {
    if (!running) {
      throw new IOException("the container is not running");
    }
    return effect;
  }

  @Test
  void an_effect_is_known_after_the_next_step_has_stopped_the_node() throws IOException {
    InjectedFault.Check check = ArchiveFaults.runAtOnce(this::ask);
    running = false;
    assertThat(check.run()).contains("slow");
  }

  @Test
  void an_effect_is_not_reported_until_it_is_observed() throws IOException {
    effect = Optional.empty();
    InjectedFault.Check check = ArchiveFaults.runAtOnce(this::ask);
    assertThat(check.run()).isEmpty();
    effect = Optional.of("slow");
    assertThat(check.run()).contains("slow");
  }

  @Test
  void a_check_that_failed_is_repeated() throws IOException {
    running = false;
    InjectedFault.Check check = ArchiveFaults.runAtOnce(this::ask);
    running = true;
    assertThat(check.run()).contains("slow");
  }
}
