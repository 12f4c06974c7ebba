package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.containers.configuration.Home;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Builds the reference agent's Debian package and archive, and runs them on a node without Java.
 */
@Tag("container")
@Tag("full")
class PackagesIT {
  @Test
  void the_package_installs_joins_a_cluster_and_takes_over() throws Exception {
    assertThat(outputOf("build")).contains(".deb", ".tar.gz");
    assertThat(outputOf("test")).contains("PASS  the node takes over");
  }

  private static String outputOf(String script) throws Exception {
    Process process =
        new ProcessBuilder(Home.folder().resolve("reference-agent/packaging/" + script).toString())
            .redirectErrorStream(true)
            .start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
