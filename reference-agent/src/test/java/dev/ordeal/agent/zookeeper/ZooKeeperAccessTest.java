package dev.ordeal.agent.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.configuration.values.HostAndPort;
import dev.ordeal.agent.configuration.values.TlsFiles;
import dev.ordeal.agent.configuration.zookeeper.ZooKeeperSection;
import dev.ordeal.agent.configuration.zookeeper.ZooKeeperSection.Permission;
import dev.ordeal.agent.configuration.zookeeper.ZooKeeperSection.Verification;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.store.KeyValueStore;
import dev.ordeal.agent.store.KeyValueStore.Write;
import dev.ordeal.agent.tls.Certificates;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.World;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.apache.zookeeper.server.auth.DigestLoginModule;
import org.apache.zookeeper.server.auth.ProviderRegistry;
import org.apache.zookeeper.server.auth.SASLAuthenticationProvider;
import org.apache.zookeeper.server.auth.X509AuthenticationProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The settings of section {@code zookeeper} against a real server. */
class ZooKeeperAccessTest {
  private static final World WORLD = RealWorld.of(1);
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private final Deque<AutoCloseable> opened = new ArrayDeque<>();

  @TempDir Path folder;

  @AfterEach
  void end() throws Exception {
    for (AutoCloseable each : opened) {
      each.close();
    }
  }

  private <T extends AutoCloseable> T untilEnd(T resource) {
    opened.push(resource);
    return resource;
  }

  private void property(String name, Object value) {
    System.setProperty(name, value.toString());
    untilEnd(() -> System.clearProperty(name));
  }

  private ZooKeeperAccess connect(ZooKeeperSection section) {
    var access = new ZooKeeperAccess(WORLD, section, WORLD.group("agent"), "/service/", "orders");
    untilEnd(access.store());
    return access;
  }

  private static ZooKeeperSection with(LoopbackServer server, String scheme, String credential) {
    return new ZooKeeperSection(
        server.hosts(),
        "",
        Optional.empty(),
        Verification.HOST_NAME,
        Map.of(),
        Map.of(scheme, credential));
  }

  private static ZooKeeperSection withTls(LoopbackServer server, TlsFiles files, boolean verify) {
    Map<String, Set<Permission>> acls =
        Map.of("CN=agent", Set.of(Permission.ALL), "CN=monitor", Set.of(Permission.READ));
    return new ZooKeeperSection(
        server.hosts(),
        "",
        Optional.of(files),
        verify ? Verification.HOST_NAME : Verification.NONE,
        acls,
        Map.of());
  }

  private static void write(KeyValueStore store, LeaseId lease) {
    store.put("write /leader", new Write.Put("leader", "node1", lease), LIMIT);
  }

  /** Waits until reads fail with this message; the first attempt to connect may take long. */
  private static void assertFails(KeyValueStore store, String message) {
    var end = WORLD.monotonic().plus(LIMIT);
    String last = "";
    while (!last.equals(message) && WORLD.monotonic().isBefore(end)) {
      try {
        last = "read " + store.read(Duration.ofMillis(100));
      } catch (PortFailure e) {
        last = String.valueOf(e.getMessage());
      }
    }
    assertThat(last).isEqualTo(message);
  }

  private static String unavailable(HostAndPort address, String reason) {
    return "could not read the cluster state: ZooKeeper is unavailable: %s: %s"
        .formatted(address, reason);
  }

  @Test
  void a_wrong_address_gives_one_line_with_the_address_and_a_hint() throws IOException {
    // Bound but not listening, so that connections are refused.
    Socket closed = untilEnd(new Socket());
    closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    var address = new HostAndPort("127.0.0.1", closed.getLocalPort());

    assertFails(
        connect(ZooKeeperSection.only(List.of(address))).store(),
        unavailable(
            address,
            "could not establish a session; check zookeeper.hosts and that a majority of the"
                + " members runs"));
  }

  @Test
  void a_path_after_the_hosts_precedes_the_namespace() throws Exception {
    var server = untilEnd(new LoopbackServer(folder, false));
    ZooKeeperAccess access =
        connect(
            new ZooKeeperSection(
                server.hosts(),
                "/tenant",
                Optional.empty(),
                Verification.HOST_NAME,
                Map.of(),
                Map.of()));
    write(access.store(), LeaseId.NONE);

    assertThat(untilEnd(server.client()).getData("/tenant/service/orders/leader", false, null))
        .asString(UTF_8)
        .isEqualTo("node1");
    assertThatThrownBy(() -> access.use(ZooKeeperSection.only(server.hosts())))
        .hasMessage("the path in zookeeper.hosts cannot change without a restart");
  }

  private void restrict(LoopbackServer server, Id to) throws Exception {
    ZooKeeper operator = untilEnd(server.client());
    operator.create("/service", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    var acl = new ArrayList<>(List.of(new ACL(ZooDefs.Perms.ALL, to)));
    operator.create("/service/orders", null, acl, CreateMode.PERSISTENT);
  }

  @Test
  void credentials_are_sent_and_a_reload_changes_them_under_a_lease() throws Exception {
    var server = untilEnd(new LoopbackServer(folder, false));
    restrict(server, new Id("digest", DigestAuthenticationProvider.generateDigest("agent:secret")));
    ZooKeeperAccess access = connect(with(server, "digest", "agent:wrong"));
    assertThatThrownBy(() -> access.store().read(LIMIT))
        .isInstanceOf(PortFailure.Refused.class)
        .hasMessageEndingWith("permission denied; check zookeeper.auth_data and zookeeper.cert");

    access.use(with(server, "digest", "agent:secret"));
    LeaseId lease = access.store().grant(LIMIT, LIMIT).id();
    write(access.store(), lease);
    access.use(with(server, "digest", "agent:wrong"));
    assertThatThrownBy(() -> write(access.store(), lease)).isInstanceOf(PortFailure.Refused.class);
    access.use(with(server, "digest", "agent:secret"));
    assertThat(access.store().renew(lease, LIMIT)).isTrue();
    assertThat(access.store().read(LIMIT)).containsOnlyKeys("leader");
  }

  @Test
  void a_reload_keeps_the_old_connections_while_the_new_ones_are_not_open() throws Exception {
    var server = untilEnd(new LoopbackServer(folder, false));
    ZooKeeperAccess access = connect(ZooKeeperSection.only(server.hosts()));
    LeaseId lease = access.store().grant(LIMIT, LIMIT).id();
    write(access.store(), lease);
    var silent = untilEnd(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()));
    silent.setSoTimeout(20_000);
    var moved = ZooKeeperSection.only(List.of(new HostAndPort("127.0.0.1", silent.getLocalPort())));
    var reload =
        untilEnd(Executors.newSingleThreadExecutor())
            .submit(() -> {
              access.use(moved);
              return true;
            });
    untilEnd(silent.accept());
    assertThat(access.store().renew(lease, LIMIT)).isTrue();
    assertThat(access.store().read(LIMIT)).containsOnlyKeys("leader");
    assertThat(reload.get()).isTrue();
    assertThatThrownBy(() -> access.store().read(Duration.ofMillis(100)))
        .hasMessageContaining(":" + silent.getLocalPort());
  }

  @Test
  void the_scheme_sasl_logs_in_with_a_password() throws Exception {
    property("zookeeper.fips-mode", false);
    property("zookeeper.authProvider.sasl", SASLAuthenticationProvider.class.getName());
    ProviderRegistry.addOrUpdateProvider("zookeeper.authProvider.sasl");
    untilEnd(() -> Configuration.setConfiguration(null));
    Configuration.setConfiguration(
        new Configuration() {
          @Override
          public AppConfigurationEntry @Nullable [] getAppConfigurationEntry(String name) {
            var users =
                new AppConfigurationEntry(
                    DigestLoginModule.class.getName(),
                    AppConfigurationEntry.LoginModuleControlFlag.REQUIRED,
                    Map.of("user_agent", "se:cret"));
            return name.equals("Server") ? new AppConfigurationEntry[] {users} : null;
          }
        });
    var server = untilEnd(new LoopbackServer(folder, false));
    restrict(server, new Id("sasl", "agent"));

    ZooKeeperAccess access = connect(with(server, "sasl", "agent:wrong"));
    assertThatThrownBy(() -> access.store().read(LIMIT))
        .hasMessageEndingWith("authentication failed; check zookeeper.auth_data");
    access.use(with(server, "sasl", "agent:se:cret"));
    write(access.store(), access.store().grant(LIMIT, LIMIT).id());
    assertThat(access.store().read(LIMIT)).containsOnlyKeys("leader");
  }

  @Test
  void tls_presents_the_certificate_verifies_the_server_and_sets_acls() throws Exception {
    Certificates certificates = new Certificates(folder).sign("server").sign("agent");
    Path serverFile =
        Files.writeString(
            folder.resolve("server-both.pem"),
            Files.readString(certificates.keyFile("server"))
                + Files.readString(certificates.certificateFile("server")));
    property("zookeeper.ssl.keyStore.location", serverFile);
    property("zookeeper.ssl.trustStore.location", certificates.certificateFile("ca"));
    property("zookeeper.ssl.trustStore.type", "PEM");
    property("zookeeper.authProvider.x509", X509AuthenticationProvider.class.getName());
    ProviderRegistry.addOrUpdateProvider("zookeeper.authProvider.x509");
    var server = untilEnd(new LoopbackServer(folder, true));
    HostAndPort address = server.hosts().getFirst();
    Optional<Path> certificate = Optional.of(certificates.certificateFile("agent"));
    Optional<Path> key = Optional.of(certificates.sec1KeyFile("agent"));
    Path authority = folder.resolve("authority.pem");
    var files = new TlsFiles(certificate, key, Optional.empty(), Optional.of(authority));

    ZooKeeperAccess access = connect(withTls(server, files, true));
    assertFails(access.store(), unavailable(address, "could not read " + authority));

    Files.writeString(authority, Files.readString(certificates.certificateFile("stranger")));
    access.use(withTls(server, files, true));
    assertFails(
        access.store(),
        unavailable(
            address,
            "could not establish a session over TLS; check zookeeper.hosts, the certificates and"
                + " that a majority of the members runs"));

    access.use(withTls(server, files, false));
    write(access.store(), LeaseId.NONE);

    Files.writeString(authority, Files.readString(certificates.certificateFile("ca")));
    access.use(withTls(server, files, true));
    assertThat(access.store().read(LIMIT)).containsOnlyKeys("leader");
    var byName = List.of(new HostAndPort("localhost", address.port()));
    access.use(
        new ZooKeeperSection(
            byName, "", Optional.of(files), Verification.HOST_NAME, Map.of(), Map.of()));
    assertThatThrownBy(() -> access.store().read(Duration.ofSeconds(1)))
        .hasMessageContaining("could not establish a session over TLS");
    access.use(
        new ZooKeeperSection(
            byName, "", Optional.of(files), Verification.AUTHORITY, Map.of(), Map.of()));
    assertThat(access.store().read(LIMIT)).containsOnlyKeys("leader");
    for (String path : List.of("/service", "/service/orders", "/service/orders/leader")) {
      assertThat(server.server().getZKDatabase().getACL(path, new Stat()))
          .containsExactlyInAnyOrder(
              new ACL(ZooDefs.Perms.ALL, new Id("x509", "CN=agent")),
              new ACL(ZooDefs.Perms.READ, new Id("x509", "CN=monitor")));
    }
  }
}
