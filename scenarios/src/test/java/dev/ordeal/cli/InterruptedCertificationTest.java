package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.commands.CertifiedSample;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InterruptedCertificationTest {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  @TempDir Path folder;

  /** The first trial refutes the ban on lost writes, and the objective needs 298 more. */
  @Test
  void ctrl_c_does_not_hide_a_refuted_promise() throws Exception {
    CertifiedSample.in(folder);
    try (var ordeal =
        CommandLineProcess.start(
            folder,
            "certify",
            "cut.yaml",
            "--promise=writes-out: { at-most: 30s, in: 99% }",
            "--world=simulated",
            "--seed=1",
            "--key=new.pem")) {
      ordeal.awaitPrinted("so far:", LIMIT);
      ordeal.interrupt();

      assertThat(ordeal.await(LIMIT)).as(ordeal.printed()).isEqualTo(1);
      assertThat(ordeal.printed())
          .contains("Interrupted;")
          .containsPattern("refuted +cut: acknowledged-writes-lost");
    }
  }
}
