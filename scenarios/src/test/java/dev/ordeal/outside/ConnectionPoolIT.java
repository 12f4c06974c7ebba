package dev.ordeal.outside;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.ServiceRestored;
import dev.ordeal.checks.Verdict;
import dev.ordeal.checks.WritesOut;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.RunFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds the example with HikariCP outside the checkout, and prints its figures. */
@Tag("container")
@Tag("alone")
@Tag("full")
class ConnectionPoolIT {
  @Test
  void the_pool_hangs_without_timeouts_and_recovers_with_them(@TempDir Path temporary)
      throws Exception {
    var project = OwnProject.in(temporary, "connection-pool");

    project.maven("test");

    List<Outcome> outcomes = new ArrayList<>();
    try (Stream<Path> runs = Files.list(project.folder().resolve("target/runs"))) {
      for (Path folder : runs.sorted().toList()) {
        Evidence evidence = new RunFolder(folder).read();
        Verdict service = new ServiceRestored(Duration.ofSeconds(10), 0.95).judge(evidence);
        Verdict writes = new WritesOut(Duration.ofSeconds(10), Duration.ZERO).judge(evidence);
        System.out.println(writes.words() + " " + service.words());
        assertThat(writes.outcome()).isEqualTo(Outcome.PASS);
        outcomes.add(service.outcome());
      }
    }
    assertThat(outcomes).containsExactlyInAnyOrder(Outcome.PASS, Outcome.FAIL);
  }
}
