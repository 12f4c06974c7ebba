package dev.ordeal.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.github.dockerjava.api.exception.DockerException;
import dev.ordeal.containers.Environments;
import dev.ordeal.containers.addresses.Subnet;
import dev.ordeal.containers.configuration.Home;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.OwnNetwork;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.plan.ComposePlans;
import dev.ordeal.environment.plan.Images;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.evidence.SecretMask;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.world.RealWorld;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.ServerSocket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A start that cannot succeed, or is no longer wanted, ends long before its time limit. What has
 * started does not reach what the user has.
 */
@Tag("container")
@Timeout(value = 4, unit = TimeUnit.MINUTES)
@Tag("full")
class CopyStartIT {
  private static final String COMPOSE =
      """
      x-part: &part { image: %s, entrypoint: [ sleep, infinity ], stop_grace_period: 0s }
      services:
        etcd1: *part
        etcd2: *part
        etcd3: *part
        patroni1: *part
        patroni2: { <<: *part, entrypoint: [ sh, -c, "%s" ] }
        patroni3: *part
        haproxy: *part
        job: { <<: *part, entrypoint: [ "true" ] }
      """;

  /** A service that is no member, with what would reach beyond the copy. */
  private static final String SIDE_SERVICE =
      """
        side:
          <<: *part
          image: %s
          build: .
          pull_policy: build
          network_mode: bridge
          cap_add: [ NET_ADMIN ]
          environment: { APP_PASSWORD: open-sesame }
          entrypoint: [ sh, -c, "echo $$APP_PASSWORD; exec sleep infinity" ]
          volumes: [ "./conf:/conf:ro", "./keys/missing:/key:ro", "./large:/large:ro", "users:/opt:ro" ]
      volumes: { users: { external: true, name: ordeal-test-users-volume } }
      """;

  private static final String USERS_VOLUME = "ordeal-test-users-volume";
  private static final Duration LIMIT = Duration.ofSeconds(20);

  @TempDir private Path folder;

  /** Does nothing where the machine has it. */
  @BeforeAll
  static void buildCompose() throws Exception {
    String script = Home.folder().resolve("docker/compose").toString();
    assertThat(new ProcessBuilder(script).inheritIO().start().waitFor()).isZero();
  }

  private Environment copy(String command) throws IOException {
    Path file = folder.resolve("docker-compose.yml");
    Files.writeString(file, COMPOSE.formatted(Images.configured().toxiproxy(), command));
    return Environments.of(ComposePlans.demo(file), RealWorld.of(1));
  }

  @Test
  void a_member_that_ends_is_named_with_its_last_words() throws IOException {
    try (Environment copy = copy("echo password=sesame; echo no such setting; exit 3")) {
      assertThatThrownBy(copy::start)
          .isInstanceOf(EnvironmentFailed.class)
          .hasMessageContaining("`patroni2` exited with exit code 3")
          .hasMessageEndingWith("\n  password=********\n  no such setting");
    }
  }

  @Test
  void a_copy_reaches_and_changes_nothing_of_the_user() throws Exception {
    ContainerEngine engine = ContainerEngine.connect();
    String base = Images.configured().toxiproxy();
    String tag = "ordeal-test/users-image:latest";
    Files.writeString(folder.resolve("Dockerfile"), "FROM " + base + "\nLABEL autoheal=true\n");
    Files.writeString(folder.resolve(".dockerignore"), "large\nconf\n");
    Path conf = Files.createDirectory(folder.resolve("conf"));
    Files.setPosixFilePermissions(
        Files.writeString(conf.resolve("file"), "text"),
        PosixFilePermissions.fromString("rwxrw-r--"));
    Path file = folder.resolve("docker-compose.yml");
    Files.writeString(
        file, COMPOSE.formatted(base, "sleep infinity") + SIDE_SERVICE.formatted(tag));
    Path large = Files.createDirectory(folder.resolve("large")).resolve("sparse");
    try (var sparse = new RandomAccessFile(large.toFile(), "rw")) {
      sparse.setLength(2L << 30);
    }
    // A volume that stands for a folder of this machine.
    engine
        .client()
        .createVolumeCmd()
        .withName(USERS_VOLUME)
        .withDriverOpts(Map.of("type", "none", "o", "bind", "device", conf.toString()))
        .exec();
    Set<String> images = new HashSet<>(Set.of(tag));
    engine.client().tagImageCmd(base, "ordeal-test/users-image", "latest").exec();
    try (var socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        var server = new ServerSocket(0);
        Environment copy = Environments.of(ComposePlans.demo(file), RealWorld.of(1))) {
      socket.bind(UnixDomainSocketAddress.of(conf.resolve("socket")));
      var started = CompletableFuture.supplyAsync(() -> catchThrowable(copy::start));
      String id = awaitRunning(copy, started, "side", "patroni1");
      var side = engine.client().inspectContainerCmd(id + "-side").exec().getConfig();
      images.add(side.getImage());

      assertThat(imageId(tag)).isEqualTo(imageId(base)).isNotEqualTo(imageId(side.getImage()));
      assertThat(side.getLabels()).containsEntry("autoheal", "False");
      assertThat(folder.resolve("keys")).doesNotExist();
      assertThat(shell(id + "-side", "stat -c '%n %a %s' /conf/* /opt/* /large/*").output())
          .as("no socket, and nothing of a folder that is too large")
          .isEqualTo("/conf/file 764 4\n/opt/file 764 4\n");
      copy.collectLogs(folder.resolve("logs"));
      assertThat(
              new SecretMask(copy.secrets())
                  .apply(Files.readString(folder.resolve("logs/side.log"))))
          .endsWith(" ********\n");
      onlyTheFirewallsHideThisMachine(id, server.getLocalPort());

      copy.abandonStart();
      assertThat(started.get()).hasMessageContaining("interrupted");
    } finally {
      images.forEach(image -> engine.client().removeImageCmd(image).exec());
      engine.client().removeVolumeCmd(USERS_VOLUME).exec();
    }
  }

  private static void onlyTheFirewallsHideThisMachine(String id, int port) {
    var network =
        ContainerEngine.connect()
            .client()
            .inspectNetworkCmd()
            .withNetworkId(id + "-default")
            .exec();
    String gateway = network.getIpam().getConfig().getFirst().getGateway();
    String connect = "timeout %d bash -c ': >/dev/tcp/%s/%d'";
    for (String service : List.of("side", "patroni1")) {
      assertThat(
              shell(id + "-" + service, connect.formatted(10, "ordeal-toxiproxy", 8474)).exitCode())
          .as(service + " reaches the copy")
          .isZero();
      assertThat(shell(id + "-" + service, connect.formatted(1, gateway, port)).exitCode())
          .as(service + " times out")
          .isEqualTo(124);
    }
    assertThat(shell(id + "-side", "nft flush ruleset").exitCode()).isZero();
    assertThat(shell(id + "-side", connect.formatted(1, gateway, port)).exitCode())
        .as("a service that has removed the rules of its namespace times out")
        .isEqualTo(124);
    ContainerEngine.connect().remove(id + "-ordeal-firewall");
    assertThat(shell(id + "-side", connect.formatted(10, gateway, port)).exitCode()).isZero();
  }

  /** The name of the copy, once these services run. */
  private static String awaitRunning(
      Environment copy, CompletableFuture<Throwable> start, String... services) {
    return Awaitility.await()
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofMillis(500))
        .failFast(() -> assertThat(start).isNotDone())
        .ignoreExceptionsMatching(
            e -> e instanceof IllegalStateException || e instanceof DockerException)
        .until(
            () -> copy.access().name(),
            id -> Stream.of(services).allMatch(each -> shell(id + "-" + each, "true").ok()));
  }

  private static ExecAnswer shell(String container, String command) {
    return ContainerEngine.connect().exec(container, "root", LIMIT, "bash", "-c", command);
  }

  private static String imageId(String image) {
    return ContainerEngine.connect().client().inspectImageCmd(image).exec().getId();
  }

  @Test
  void a_copy_has_a_subnet_of_the_engines_choice_and_names_the_watchdog_that_it_lacks()
      throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("docker-compose.yml"),
            COMPOSE
                .formatted(Images.configured().toxiproxy(), "sleep infinity")
                .replace("patroni1: *part", "patroni1: { <<: *part, devices: [ /dev/watchdog ] }"));
    try (Environment copy = Environments.of(ComposePlans.demo(file), RealWorld.of(1))) {
      var started = CompletableFuture.supplyAsync(() -> catchThrowable(copy::start));
      String id = awaitRunning(copy, started, "patroni1");
      var network =
          ContainerEngine.connect().client().inspectNetworkCmd().withNetworkId(id + "-default");

      assertThat(OwnNetwork.subnets(network.exec()))
          .singleElement()
          .matches(subnet -> Subnet.all().stream().noneMatch(own -> own.overlaps(subnet)));
      assertThat(copy.limitations())
          .containsExactly(new NotedFact.NotTested("the watchdog device of patroni1"));

      copy.abandonStart();
      assertThat(started.get()).hasMessageContaining("interrupted");
    }
  }

  @Test
  void an_abandoned_start_ends_and_leaves_nothing() throws Exception {
    String name;
    try (Environment copy = copy("sleep infinity")) {
      var started = CompletableFuture.supplyAsync(() -> catchThrowable(copy::start));
      name =
          Awaitility.await()
              .atMost(Duration.ofMinutes(2))
              .ignoreException(IllegalStateException.class)
              .until(
                  () -> copy.access().name(),
                  id ->
                      ContainerEngine.connect().labelled(id).stream()
                          .anyMatch(each -> each.endsWith("-patroni1")));

      copy.abandonStart();

      assertThat(started.get()).hasMessageContaining("interrupted");
    }
    assertThat(ContainerEngine.connect().labelled(name)).isEmpty();
  }
}
