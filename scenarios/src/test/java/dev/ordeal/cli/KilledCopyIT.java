package dev.ordeal.cli;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.Network.Ipam;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.environment.plan.Images;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Kills Ordeal while a copy runs whose services overwrite all that they mount. Nothing is left of
 * the copy, and the user's files, image, volume and network are as they were.
 */
@Tag("container")
@Tag("full")
@ExtendWith(NeedsCompose.class)
class KilledCopyIT {
  private static final Duration LIMIT = Duration.ofSeconds(90);

  /** The name of the user's image, volume and network. */
  private static final String USERS = "users-killed-copy";

  private static final String COMPOSE =
      """
      x-part: &part
        image: users-killed-copy
        restart: always
        entrypoint:
          - sh
          - -c
          - for f in /conf/file /file /volume/file /new/file; do echo changed >$$f; done;
            exec sleep infinity
        volumes: [ "./project/conf:/conf", "./project/file:/file", "./project/new:/new", "data:/volume" ]
      services:
        db1: { <<: *part, build: project, pull_policy: build }
        db2: *part
        proxy: { <<: *part, volumes: [ "./project/missing:/missing:ro" ] }
      networks: { default: { name: users-killed-copy, external: true } }
      volumes: { data: { name: users-killed-copy, external: true } }
      """;

  private static final String ENVIRONMENT =
      """
      compose:
        file: compose.yaml
        logins: { superuser: { user: postgres, password: invented } }
      nodes: [ db1, db2 ]
      store: { members: 0 }
      proxy: { name: proxy }
      agent: { kind: patroni }
      """;

  private final DockerClient engine = ContainerEngine.connect().client();
  private final List<String> images = new ArrayList<>(List.of(USERS));

  @TempDir private Path folder;

  @BeforeEach
  void createWhatTheUserHas() throws IOException {
    String base = Images.configured().toxiproxy();
    Path volume = Files.createDirectories(folder.resolve("project/volume"));
    Files.createDirectories(folder.resolve("project/conf"));
    for (String file : List.of("conf/file", "file", "volume/file")) {
      Files.writeString(folder.resolve("project/" + file), "original");
    }
    Files.writeString(folder.resolve("project/Dockerfile"), "FROM " + base + "\nLABEL built=yes\n");
    Files.writeString(folder.resolve("compose.yaml"), COMPOSE);
    Files.writeString(folder.resolve("killed-copy.yaml"), ENVIRONMENT);
    engine.tagImageCmd(base, USERS, "latest").exec();
    engine
        .createVolumeCmd()
        .withName(USERS)
        .withDriverOpts(Map.of("type", "none", "o", "bind", "device", volume.toString()))
        .exec();
    var range = new Ipam.Config().withSubnet("198.18.181.0/24");
    engine.createNetworkCmd().withName(USERS).withIpam(new Ipam().withConfig(range)).exec();
  }

  @AfterEach
  void removeWhatTheUserHas() {
    engine.removeNetworkCmd(USERS).exec();
    engine.removeVolumeCmd(USERS).exec();
    images.forEach(image -> engine.removeImageCmd(image).exec());
  }

  private List<String> whatTheUserHas() throws IOException {
    var network = engine.inspectNetworkCmd().withNetworkId(USERS).exec();
    List<String> found =
        new ArrayList<>(
            List.of(
                "image " + engine.inspectImageCmd(USERS).exec().getId(),
                "volume " + engine.inspectVolumeCmd(USERS).exec().getOptions(),
                "network " + network.getId() + network.getContainers().keySet()));
    try (Stream<Path> files = Files.walk(folder.resolve("project"))) {
      for (Path file : files.sorted().toList()) {
        found.add(
            file
                + " "
                + Files.readAttributes(file, "unix:mode,uid,lastModifiedTime")
                + (Files.isRegularFile(file) ? Files.readString(file) : ""));
      }
    }
    return found;
  }

  /** The services of the copy that have overwritten their mounts. */
  private List<Container> writers() {
    return engine
        .listContainersCmd()
        .withLabelFilter(Map.of("com.docker.compose.project.working_dir", folder.toString()))
        .exec()
        .stream()
        .filter(each -> each.getNames()[0].matches(".*-db\\d"))
        .filter(each ->
            ContainerEngine.connect()
                .exec(each.getId(), "root", LIMIT, "grep", "changed", "/new/file")
                .ok())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"adopt compose.yaml --start", "run server-crashes --environment killed-copy.yaml"})
  void nothing_is_left_and_nothing_has_changed(String command) throws Exception {
    List<String> before = whatTheUserHas();
    LeftoverResources remains;
    try (var ordeal = CommandLineProcess.start(folder, command.split(" ", -1))) {
      Container writer =
          await()
              .atMost(LIMIT)
              .pollInterval(Duration.ofMillis(500))
              .failFast(() -> assertThat(ordeal.isAlive()).as(ordeal.printed()).isTrue())
              .until(this::writers, writers -> writers.size() == 2)
              .getFirst();
      images.add(writer.getImage());
      remains =
          new LeftoverResources(requireNonNull(writer.getLabels().get(ContainerEngine.LABEL)));
      assertThat(whatTheUserHas()).isEqualTo(before);
      ordeal.kill();
    }
    remains.awaitNone(LIMIT);
    assertThat(whatTheUserHas()).isEqualTo(before);
  }
}
