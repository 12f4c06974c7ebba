package dev.ordeal.agent.main;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.agent.configuration.BadConfiguration;
import dev.ordeal.agent.configuration.ConfigurationReader;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.store.KeyValueStore;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.TaskGroup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads from a store at an address where nothing listens, in a JVM of its own. */
final class StoreClientsTest {
  private static final List<String> LIBRARIES =
      List.of("io.etcd.", "org.apache.zookeeper.", "org.kiwiproject.");

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          etcd3: {hosts: '%s'}       | io.etcd.              | check the etcd3 section
          zookeeper: {hosts: ['%s']} | org.apache.zookeeper. | check zookeeper.hosts
          consul: {host: '%s'}       | org.kiwiproject.      | check that a Consul agent runs
          """)
  void only_the_chosen_client_is_loaded_and_a_wrong_address_gets_one_line(
      String section, String library, String hint) throws IOException, InterruptedException {
    Path classes = folder.resolve("classes");
    Path message = folder.resolve("message");
    // Bound but not listening, so that no other process can have the port.
    try (var closed = new Socket()) {
      closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      String address = "127.0.0.1:" + closed.getLocalPort();
      Process child =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-XX:TieredStopAtLevel=1",
                  "-Xlog:class+load:file=" + classes,
                  "-cp",
                  System.getProperty("java.class.path"),
                  Reader.class.getName(),
                  section.formatted(address),
                  message.toString())
              .redirectErrorStream(true)
              .redirectOutput(folder.resolve("output").toFile())
              .start();
      try {
        assertThat(child.waitFor(2, TimeUnit.MINUTES)).as("the JVM has ended").isTrue();
      } finally {
        child.destroyForcibly();
      }
      assertThat(child.exitValue()).as(Files.readString(folder.resolve("output"))).isZero();
      assertThat(Files.readAllLines(message))
          .singleElement()
          .asString()
          .startsWith("could not read the cluster state: ")
          .contains(address, hint);
    }
    String loaded = Files.readString(classes);
    assertThat(LIBRARIES.stream().filter(each -> loaded.contains("] " + each)))
        .containsExactly(library);
  }

  @Test
  void a_tls_file_of_etcd_that_cannot_be_read_gets_one_line_at_the_start() throws BadConfiguration {
    Path missing = folder.resolve("missing.pem");
    String section =
        "etcd3: {hosts: '127.0.0.1:1', protocol: https, cert: '%s'}".formatted(missing);
    var node =
        ConfigurationReader.read(
            Optional.empty(), Map.of(ConfigurationReader.VARIABLE, Reader.NODE + section));
    RealWorld world = RealWorld.of(1);

    assertThatThrownBy(() -> StoreClients.connect(world, node, world.group("agent"), new KeptLog()))
        .isInstanceOf(IOException.class)
        .hasMessage(
            "could not load the TLS files of section etcd3: %s; check their paths, permissions and"
                + " format",
            missing);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          etcd  | 200 | {"node":{"dir":true,"nodes":[{"key":"/service/orders/leader","value":"node2"}]}} | has keys in etcd's v2 API
          etcd  | 401 | {"errorCode":110}    | could not check
          etcd  | 200 | {"node":{"dir":true}} |
          etcd  | 404 | 404 page not found   |
          etcd3 | 401 | {"errorCode":110}    |
          """)
  void section_etcd_is_refused_beside_a_cluster_in_the_v2_api(
      String name, int status, String body, @Nullable String refusal) throws Exception {
    var etcd = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    var asked = new AtomicInteger();
    etcd.createContext(
        "/v2/keys/service/orders",
        call -> {
          // The first answer is that of a member without a majority.
          call.sendResponseHeaders(asked.getAndIncrement() == 0 ? 500 : status, 0);
          call.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
          call.close();
        });
    etcd.start();
    String section =
        "%s: {hosts: '127.0.0.1:%d', use_proxies: true}"
            .formatted(name, etcd.getAddress().getPort());
    var node =
        ConfigurationReader.read(
            Optional.empty(), Map.of(ConfigurationReader.VARIABLE, Reader.NODE + section));
    RealWorld world = RealWorld.of(1);
    TaskGroup tasks = world.group("agent");
    try {
      if (refusal == null) {
        StoreClients.connect(world, node, tasks, new KeptLog()).store().close();
      } else {
        assertThatThrownBy(() -> StoreClients.connect(world, node, tasks, new KeptLog()))
            .isInstanceOf(IOException.class)
            .hasMessageContaining(refusal);
      }
      assertThat(asked).hasValue(name.equals("etcd") ? 2 : 0);
    } finally {
      tasks.kill();
      etcd.stop(0);
    }
  }

  /** Arguments: the section of the store, and the file for the message. */
  static final class Reader {
    private static final String NODE =
        """
        scope: orders
        name: node1
        restapi: {listen: 0.0.0.0:8008, connect_address: node1:8008}
        postgresql:
          listen: 0.0.0.0:5432
          connect_address: node1:5432
          data_dir: /data
          authentication:
            superuser: {username: postgres, password: secret}
            replication: {username: replicator, password: hidden}
        """;

    private Reader() {}

    static void main(String[] arguments) throws BadConfiguration, IOException {
      var node =
          ConfigurationReader.read(
              Optional.empty(), Map.of(ConfigurationReader.VARIABLE, NODE + arguments[0]));
      RealWorld world = RealWorld.of(1);
      KeyValueStore store =
          StoreClients.connect(world, node, world.group("agent"), new KeptLog()).store();
      String message = "";
      try {
        store.read(Duration.ofSeconds(1));
      } catch (PortFailure.Unavailable e) {
        message = e.getMessage();
      }
      Files.writeString(Path.of(arguments[1]), message);
      System.exit(0);
    }
  }
}
