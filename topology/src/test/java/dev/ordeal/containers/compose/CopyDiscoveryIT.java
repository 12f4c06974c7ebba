package dev.ordeal.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.containers.Environments;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.Copies;
import dev.ordeal.environment.plan.EffectiveSettings.AgentTimes;
import dev.ordeal.environment.plan.Images;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.Operation;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.LeaderSource;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.evidence.ProxyChecks;
import dev.ordeal.evidence.SecretMask;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.RealWorld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A run finds what no file of the project states, and says at once what cannot work. */
@Tag("container")
@Tag("full")
@Timeout(value = 3, unit = TimeUnit.MINUTES)
class CopyDiscoveryIT {
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final NodeName DOOR = new NodeName("door");

  /**
   * The store requires a client certificate and a login. The proxy changes its user and its root
   * directory, and has only a Unix socket.
   */
  private static final String COMPOSE =
      """
      x-node: &node
        image: %1$s
        entrypoint: [tini, --, bash, /start.sh]
        environment: { POSTGRES_PASSWORD: not-the-password }
        volumes: [./start.sh:/start.sh:ro, /var/lib/postgresql/data, keys:/keys]
        depends_on: { users: { condition: service_completed_successfully } }
      volumes: { keys: }
      services:
        keys:
          image: %1$s
          user: root
          working_dir: /keys
          volumes: [keys:/keys]
          entrypoint: [sh, -ec, "openssl genrsa -traditional -out key; chmod a+r key;
            openssl req -x509 -key key -subj /CN=a -addext subjectAltName=DNS:store -out cert"]
        store:
          image: %2$s
          volumes: [keys:/keys]
          depends_on: { keys: { condition: service_completed_successfully } }
          entrypoint: [etcd, --data-dir=/var/lib/etcd/data, --bcrypt-cost=4,
            --listen-client-urls=https://0.0.0.0:2379, --advertise-client-urls=https://store:2379,
            --cert-file=/keys/cert, --key-file=/keys/key, --trusted-ca-file=/keys/cert]
        users:
          image: %2$s
          volumes: [keys:/keys]
          depends_on: [store]
          environment: { ETCDCTL_ENDPOINTS: "https://store:2379", ETCDCTL_CACERT: /keys/cert,
            ETCDCTL_CERT: /keys/cert, ETCDCTL_KEY: /keys/key, ETCDCTL_COMMAND_TIMEOUT: 1m }
          entrypoint: [sh, -ec, "etcdctl user add root:of-the-store; etcdctl auth enable"]
        east: { <<: *node, hostname: east }
        west: { <<: *node, hostname: west }
        door:
          image: %3$s
          user: root
          entrypoint: [haproxy, -db, -f, /haproxy.cfg]
          volumes: [./haproxy.cfg:/haproxy.cfg:ro]
      """;

  /**
   * Computes the passwords and prints one. The server requires TLS and admits only the project's
   * own addresses; changes through the REST API need a login and a client certificate.
   */
  private static final String START =
      """
      set -e; cd /tmp; umask 077
      secret=$(echo detupmoc | rev); echo "starting with $secret"
      openssl ecparam -name prime256v1 -genkey -out key.pem
      openssl req -x509 -key key.pem -subj /CN=elsewhere -out cert.pem
      for name in east west door; do
        rules+="hostssl all all $(getent hosts $name | cut -d' ' -f1)/32 md5, "
      done
      cat >rendered.yml <<END
      name: member-$HOSTNAME
      namespace: /ha
      scope: shop
      etcd3:
        { host: store:2379, protocol: https, cacert: /keys/cert, cert: /keys/cert, key: /keys/key,
          username: root, password: of-the-store }
      restapi:
        { listen: 0.0.0.0:8008, connect_address: $HOSTNAME:8008, verify_client: optional,
          certfile: cert.pem, keyfile: key.pem, cafile: cert.pem,
          authentication: { username: admin, password: api-$secret } }
      bootstrap:
        dcs: { ttl: 20, loop_wait: 2, retry_timeout: 20 }
        initdb: [no-sync]
      postgresql:
        listen: 0.0.0.0:5432
        connect_address: $HOSTNAME:5432
        data_dir: /var/lib/postgresql/data/shop
        parameters: { ssl: on, ssl_cert_file: /tmp/cert.pem, ssl_key_file: /tmp/key.pem }
        pg_hba: [$rules host all all 127.0.0.1/32 md5, host replication all all md5]
        authentication:
          superuser: { username: dba, password: $secret }
          replication: { username: copier, password: copier }
      END
      ln -s /tmp/rendered.yml patroni.yml
      exec patroni patroni.yml
      """;

  private static final String HAPROXY =
      """
      global
        chroot /var/lib/haproxy
        user haproxy
        stats socket /tmp/haproxy.sock mode 600
      defaults
        timeout connect 2s
        timeout client 10m
        timeout server 10m
        default-server check check-ssl verify none port 8008 inter 500ms rise 1
      frontend clients
        bind :5000,:5001
        use_backend second if { dst_port 5001 }
        default_backend first
      backend first
        option httpchk GET /primary
        server west east:5432
        server east west:5432
      backend second
        option httpchk GET /replica
        server one east:5432
        server two west:5432
      """;

  @TempDir private Path folder;

  @BeforeAll
  static void buildCompose() throws Exception {
    CopyStartIT.buildCompose();
  }

  private Environment copy(String keys) throws IOException {
    var plan = Copies.plan(folder, keys, "proxy: {name: door}, agent: {kind: patroni}");
    Images images = Images.configured();
    Files.writeString(
        folder.resolve("compose.yaml"),
        COMPOSE.formatted(images.postgres(), images.store(StoreKind.ETCD), images.haproxy()));
    Files.writeString(folder.resolve("start.sh"), START);
    Files.writeString(folder.resolve("haproxy.cfg"), HAPROXY);
    return Environments.of(plan, RealWorld.of(1));
  }

  @Test
  void a_run_needs_no_login_no_prefix_and_no_statistics_page() throws IOException {
    String name;
    try (Environment copy = copy("not-tested: the virtual address")) {
      copy.start();
      name = copy.access().name();
      assertThat(copy.limitations()).contains(new NotedFact.NotTested("the virtual address"));

      assertThat(copy.probes().leaderSource()).isEqualTo(LeaderSource.STORE);
      NodeName leader = copy.probes().cluster(LIMIT).leader().orElseThrow();
      awaitRoute(copy, leader);
      assertThat(copy.settings().agent())
          .contains(
              new AgentTimes(Duration.ofSeconds(20), Duration.ofSeconds(1), Duration.ofSeconds(9)));
      assertThat(copy.settings().proxy()).contains(new ProxyChecks(0.5, 0.5, 0.5, 1, 3, false));
      assertThat(copy.operations().perform(new Operation.Maintenance(false), LIMIT).describe())
          .startsWith("200 ");
      copy.collectLogs(folder.resolve("logs"));
      assertThat(
              new SecretMask(copy.secrets())
                  .apply(Files.readString(folder.resolve("logs/east.log"))))
          .contains("starting with ********")
          .doesNotContain("computed");

      // Restarts the proxy, and so ends the relay to its socket.
      copy.endSessions();
      awaitRoute(copy, leader);
    }
    assertThat(ContainerEngine.connect().labelled(name)).isEmpty();
  }

  private static void awaitRoute(Environment copy, NodeName leader) {
    Awaitility.await()
        .atMost(Duration.ofSeconds(20))
        .untilAsserted(() -> {
          var view = copy.probes().proxy(DOOR, LIMIT);
          assertThat(view.up(Event.PRIMARY)).containsExactly(leader);
          assertThat(view.up(Event.REPLICAS)).hasSize(1).doesNotContain(leader);
        });
  }

  @Test
  void a_wrong_login_in_the_file_ends_the_start() throws IOException {
    try (Environment copy = copy("logins: {superuser: {user: dba, password: mistaken}}")) {
      assertThatThrownBy(copy::start)
          .isInstanceOf(UnsupportedProject.class)
          .hasMessageContaining("refused the login of user 'dba' from the environment file")
          .hasMessageContaining("password authentication failed")
          .hasMessageNotContaining("mistaken");
    }
  }
}
