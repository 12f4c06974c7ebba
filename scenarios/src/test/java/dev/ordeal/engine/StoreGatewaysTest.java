package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreGatewaysTest {
  @Test
  void a_gateway_goes_with_the_whole_store_unless_it_is_at_the_other_end(@TempDir Path folder)
      throws IOException {
    Files.writeString(folder.resolve("compose.yaml"), "services: {}");
    Path file =
        Files.writeString(
            folder.resolve("copy.yaml"),
            """
            compose: { file: compose.yaml, store-gateways: agent }
            nodes: [east, west]
            store: { kind: consul, members: [kv1, kv2] }
            route: direct
            """);
    var gateways = new StoreGateways(EnvironmentReader.read(file, new Problems()).orElseThrow());
    List<String> store = List.of("kv1", "kv2");

    assertThat(gateways.addedTo(store, List.of("east"))).containsExactly("kv1", "kv2", "agent");
    assertThat(gateways.addedTo(store, List.of("east", "agent"))).isEqualTo(store);
    assertThat(gateways.addedTo(List.of("kv1"), List.of("east"))).containsExactly("kv1");
  }
}
