package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServiceUnitTest {
  /** A shutdown stops the server, waits for the last job, and stops what that has started. */
  @Test
  void systemd_does_not_kill_an_agent_that_is_still_stopping_its_server() throws IOException {
    assertThat(Duration.ofSeconds(Long.parseLong(valuesOf("Timeout(Stop)?Sec").getLast())))
        .isGreaterThan(Shutdown.STOP.multipliedBy(2).plus(Shutdown.LAST_JOB));
  }

  @Test
  void the_environment_file_of_patroni_is_read_if_it_exists() throws IOException {
    assertThat(valuesOf("EnvironmentFile")).contains("-/etc/patroni_env.conf");
  }

  private static List<String> valuesOf(String key) throws IOException {
    return Files.readAllLines(Path.of("packaging/ordeal-agent.service")).stream()
        .filter(line -> line.matches(key + "=.*"))
        .map(line -> line.split("=", 2)[1])
        .toList();
  }
}
