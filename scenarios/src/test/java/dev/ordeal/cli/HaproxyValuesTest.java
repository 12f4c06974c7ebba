package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.assess.PlantedWeakness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HaproxyValuesTest {
  @Test
  void values_that_haproxy_accepts_are_valid(@TempDir Path folder) throws IOException {
    PlantedWeakness.write(
        folder,
        "option httpchk GET /primary",
        "option httpchk GET /primary\n    retries 200\n    timeout client 30min");
    var called =
        Called.with(
            "validate",
            Files.writeString(
                    folder.resolve("shop.yaml"), "proxy: { configuration-file: haproxy.cfg }")
                .toString());
    assertThat(called.exitCode()).as(called.error()).isZero();
    assertThat(called.output() + called.error()).contains("retries 200");
  }
}
