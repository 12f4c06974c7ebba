package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.containers.configuration.Home;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.Images;
import dev.ordeal.environment.plan.StoreKind;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests each image by itself with {@code docker/smoke-test}, which shows the broken one. */
@Tag("container")
@Tag("full")
class SmokeIT {
  private static final String PASS = "PASS  ";

  @Test
  void every_image_works() throws Exception {
    ReferenceImage.buildIfNeeded(Set.of(AgentPlan.Kind.REFERENCE), Images.configured());
    for (StoreKind kind : StoreKind.values()) {
      StoreImages.buildIfNeeded(kind, Images.configured());
    }
    Process smoke =
        new ProcessBuilder(Home.folder().resolve("docker/smoke-test").toString())
            .redirectErrorStream(true)
            .start();
    smoke.getOutputStream().close();
    String output = new String(smoke.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(smoke.waitFor()).as(output).isZero();
    List<String> passed =
        output
            .lines()
            .filter(line -> line.startsWith(PASS))
            .map(line -> line.substring(PASS.length()).split(" ", 2)[0])
            .distinct()
            .toList();
    assertThat(passed)
        .as(output)
        .containsExactly(
            "base",
            "reaper",
            "haproxy",
            "toxiproxy",
            "etcd",
            "postgres",
            "reference",
            "zookeeper",
            "consul");
  }
}
