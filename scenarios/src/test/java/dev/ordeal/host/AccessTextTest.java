package dev.ordeal.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.environment.running.Access;
import dev.ordeal.environment.running.Access.Endpoint;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessTextTest {
  private static final Access ACCESS =
      new Access(
          "ordeal-shop",
          List.of(
              new Endpoint("clients", "writes", "198.18.0.2:30001"),
              new Endpoint("clients", "writes or reads", "198.18.0.2:30002"),
              new Endpoint("east", "PostgreSQL", "198.18.0.3:5432")),
          List.of(new Access.Login("o'wner", "PostgreSQL", "of the project")));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          proxy: {name: door}                                        | 198.18.0.2:30001/shop
          route: direct                                              | 198.18.0.2:30001,198.18.0.2:30002/shop?target_session_attrs=read-write
          route: {through: [a, b], writes: [a, b]}                   | 198.18.0.2:30001,198.18.0.2:30002/shop
          route: {through: a, writes: a, databases: {writes: r w}}   | 198.18.0.2:30001/r%20w
          """)
  void a_copy_gets_a_psql_command_for_its_own_route(
      String route, String address, @TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("compose.yaml"), "services: {}\n");
    Path file =
        Files.writeString(
            folder.resolve("copy.yaml"),
            "{compose: {file: compose.yaml, database: shop}, nodes: [east, west], " + route + "}");

    assertThat(AccessText.of(ACCESS, EnvironmentReader.read(file, new Problems()).orElseThrow()))
        .contains(
            "  psql 'postgresql://o%27wner@" + address + "'",
            "Containers are named ordeal-shop-east and so on.")
        .noneMatch(line -> line.contains(".secrets") || line.contains("node1"));
  }

  @Test
  void an_own_environment_gets_a_complete_observe_command(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("own.yaml"), "nodes: [east, west]");
    var access =
        new Access(
            "ordeal-own",
            List.of(
                new Endpoint("clients", "writes, through the proxy", "198.18.0.2:5000"),
                new Endpoint("east", "PostgreSQL", "198.18.0.3:5432"),
                new Endpoint("east", "REST API", "http://198.18.0.3:8008"),
                new Endpoint("west", "PostgreSQL", "198.18.0.4:5432")),
            List.of());

    assertThat(AccessText.of(access, EnvironmentReader.read(file, new Problems()).orElseThrow()))
        .filteredOn(line -> line.contains(" observe "))
        .singleElement()
        .asString()
        .startsWith("  PGPASSWORD=$(sed -n s/^ORDEAL=//p ")
        .endsWith(
            "ordeal observe postgresql://ordeal@198.18.0.2:5000/ordeal --node"
                + " 198.18.0.3:5432,198.18.0.4:5432");
  }
}
