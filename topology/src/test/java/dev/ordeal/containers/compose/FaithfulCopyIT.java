package dev.ordeal.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordeal.containers.configuration.Home;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.ContainerNames;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.containers.links.Links;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.plan.ComposePlans;
import dev.ordeal.environment.plan.Images;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.RealWorld;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What works under {@code docker compose up} works in a copy. One copy serves all tests. */
@Tag("container")
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FaithfulCopyIT {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final NodeName SERVER = new NodeName("patroni2");

  private static final String COMPOSE =
      """
      x-part: &part { image: %s, entrypoint: [ sleep, infinity ] }
      services:
        etcd1: { <<: *part, restart: unless-stopped }
        etcd2: *part
        etcd3: { <<: *part, network_mode: "service:pod" }
        pod: *part
        haproxy: *part
        setup:
          <<: *part
          entrypoint: [ sh, -c, "sleep 0.5; echo made >>/out/certificate" ]
          volumes: [ "./certificates:/out" ]
        patroni1:
          <<: *part
          networks: [ default, replication ]
          depends_on: { setup: { condition: service_completed_successfully } }
          entrypoint: [ sh, -c, "cp /certificates/certificate /seen; exec sleep infinity" ]
          volumes:
            - ./certificates:/certificates:ro
            - ./conf:/conf
            - ./edited.yml:/edited.yml
            - ./data:/srv/data
            - skeleton:/etc/skel
          secrets: [ key ]
          configs: [ { source: inline, target: /inline } ]
        patroni2:
          <<: *part
          networks: { default: {}, replication: { aliases: [ data2 ] } }
          entrypoint: [ sh, -c, "perl /serve.pl 0.0.0.0 8008 & exec perl /serve.pl data2 5432" ]
          volumes: [ "./serve.pl:/serve.pl:ro" ]
        patroni3: { <<: *part, volumes_from: [ "patroni1:ro" ] }
        metrics: { <<: *part, pid: host }
        absent: { image: ordeal-test/absent, pull_policy: never }
        broken: { <<: *part, entrypoint: [ /no/such/program ], network_mode: none }
        greedy: { <<: *part, cpus: 9999, network_mode: none }
        sick:
          <<: *part
          network_mode: none
          healthcheck: { test: [ CMD, "false" ], interval: 200ms, retries: 1 }
        graphs:
          <<: *part
          network_mode: none
          depends_on: { sick: { condition: service_healthy } }
      networks: { replication: {} }
      volumes: { skeleton: {} }
      secrets: { key: { file: key } }
      configs: { inline: { content: "inline text" } }
      """;

  /** Tells each client its address. */
  private static final String SERVE =
      """
      use IO::Socket::INET;
      my $server = IO::Socket::INET->new(
        LocalAddr => $ARGV[0], LocalPort => $ARGV[1], Listen => 5, ReuseAddr => 1);
      while (my $client = $server->accept) { print $client $client->peerhost; close $client }
      """;

  private final ContainerEngine engine = ContainerEngine.connect();
  private final String id = ContainerNames.unique("faithful");
  private Path folder;
  private CopyContainers copy;
  private Links links;

  @BeforeAll
  void start(@TempDir Path project) throws Exception {
    String script = Home.folder().resolve("docker/compose").toString();
    assertThat(new ProcessBuilder(script).inheritIO().start().waitFor()).isZero();
    folder = project;
    write("conf/patroni.yml", "scope: demo\n");
    write("conf/old/PG_VERSION", "17");
    Files.createSymbolicLink(folder.resolve("conf/link"), Path.of("../../../edited.yml"));
    write("data/PG_VERSION", "17");
    Files.setPosixFilePermissions(
        folder.resolve("data"), PosixFilePermissions.fromString("rwx------"));
    write("edited.yml", "name: NAME\n");
    write("key", "secret text\n");
    write("serve.pl", SERVE);
    Path file = write("compose.yaml", COMPOSE.formatted(Images.configured().toxiproxy()));
    giveToServer("data", "key");
    copy = new CopyContainers(engine, ComposePlans.demo(file), id, () -> {});
    copy.startFoundation(LIMIT);
    links = new Links(copy.addresses(), copy.toxiproxy(), RealWorld.of(1));
    await().atMost(LIMIT).until(() -> links.api().answers(LIMIT));
    links.open(LIMIT);
    copy.redirect();
    copy.startMembers(LIMIT);
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(folder.resolve(name), text);
  }

  private void giveToServer(String data, String key) throws Exception {
    asRoot("chmod 600 %2$s && chown 999:998 %1$s %2$s".formatted(data, key));
  }

  /** Only root can change owners, and the tests may run as another user. */
  private void asRoot(String command) throws Exception {
    String image = Images.configured().toxiproxy();
    var run = new ProcessBuilder("docker", "run", "--rm", "--network=none", "--entrypoint=sh");
    run.command().addAll(List.of("-v", folder + ":/p", "-w", "/p", image, "-c", command));
    assertThat(run.inheritIO().start().waitFor()).isZero();
  }

  @AfterAll
  void remove() throws Exception {
    if (copy != null) {
      if (links != null) {
        links.close();
      }
      copy.remove();
    }
    asRoot("rm -r data key");
    assertThat(engine.labelled(id)).isEmpty();
  }

  private String shell(String service, String command) {
    ExecAnswer answer = engine.exec(id + "-" + service, "root", LIMIT, "bash", "-c", command);
    return answer.output() + answer.errors();
  }

  @Test
  void mounts_have_their_content_and_owners_and_each_trial_gets_them_anew() {
    String look =
        "until [ -s /seen ]; do sleep 0.1; done; cat /seen /conf/patroni.yml /conf/link"
            + " /run/secrets/key /inline; echo; find /conf/old /srv/data -mindepth 1;"
            + " stat -c '%u:%g %a' /srv/data /run/secrets/key; ls /etc/skel/.profile";
    String expected =
        """
        made
        scope: demo
        name: NAME
        secret text
        inline text
        999:998 700
        999:998 600
        /etc/skel/.profile
        """;
    assertThat(shell("patroni1", look)).isEqualTo(expected);

    assertThat(
            shell(
                "patroni1",
                "sed -i s/demo/other/ /conf/patroni.yml; echo edited >/edited.yml;"
                    + " touch /srv/data/new; chmod 755 /srv/data; rm /etc/skel/.profile"))
        .isEmpty();
    assertThat(shell("patroni3", "cat /conf/patroni.yml /edited.yml; touch /conf/new"))
        .startsWith("scope: other\nedited\n")
        .contains("Read-only file system");
    assertThat(folder.resolve("conf/patroni.yml")).hasContent("scope: demo");
    assertThat(folder.resolve("edited.yml")).hasContent("name: NAME");
    assertThat(folder.resolve("certificates")).doesNotExist();

    copy.removeMembers();
    copy.startMembers(LIMIT);
    assertThat(shell("patroni1", look)).isEqualTo(expected);
  }

  @Test
  void services_that_no_member_needs_do_not_block_the_start() {
    assertThat(copy.omitted()).containsOnlyKeys("metrics", "absent", "broken", "greedy", "graphs");
    assertThat(copy.omitted().get("broken")).contains("/no/such/program");
  }

  @Test
  void a_crash_of_the_first_process_follows_the_restart_policy() {
    MemberContainer restarted = copy.member(new NodeName("etcd1"));
    MemberContainer other = copy.member(new NodeName("etcd2"));
    String before = restarted.startedAt();

    restarted.crash();
    other.crash();

    assertThat(restarted.status()).isEqualTo("running");
    assertThat(restarted.startedAt()).isNotEqualTo(before);
    assertThat(other.status()).isEqualTo("exited");
    other.start();
  }

  @Test
  void a_connection_through_a_link_stays_in_the_network_in_which_it_was_dialed() {
    CopyAddresses addresses = copy.addresses();
    String ask = "cat </dev/tcp/%s/%d";
    await()
        .atMost(LIMIT)
        .until(() -> shell("patroni2", "ss -Hltn").matches("(?s)(.*:(5432|8008) ){2}.*"));

    for (String network : List.of("replication", "default", "replication")) {
      assertThat(shell("patroni1", ask.formatted(addresses.in(network, "patroni2"), 8008)))
          .isEqualTo(addresses.in(network, "patroni1"));
    }
    assertThat(shell("patroni1", ask.formatted("data2", 5432)))
        .isEqualTo(addresses.in("replication", "patroni1"));

    copy.checkStart();
    assertThat(answer(addresses.of(SERVER, 5432))).isEqualTo(addresses.gateway("replication"));
    assertThat(answer(addresses.listen(new Link(Link.CLIENTS, "patroni2", 5432))))
        .isEqualTo(addresses.ofToxiproxy().get("replication"));
  }

  private static String answer(Endpoint server) {
    try (var socket = new Socket(InetAddress.ofLiteral(server.address()), server.port())) {
      socket.setSoTimeout((int) LIMIT.toMillis());
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      return e.toString();
    }
  }
}
