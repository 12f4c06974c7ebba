package dev.ordeal.agent.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.store.KeyValueDcs;
import dev.ordeal.agent.tls.Certificates;
import dev.ordeal.world.RealWorld;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EtcdAccessTest {
  private static final Duration LIMIT = Duration.ofSeconds(20);

  @TempDir private Path folder;

  private EtcdSettings trusting(String scheme, Path authority) {
    return new EtcdSettings(
        List.of(URI.create(scheme + "://127.0.0.1:1")),
        Optional.empty(),
        Optional.empty(),
        true,
        Optional.empty(),
        Optional.empty(),
        Optional.of(authority),
        Optional.empty(),
        Optional.empty());
  }

  @Test
  void invalid_certificates_change_nothing() throws IOException {
    Path authority = Files.writeString(folder.resolve("authority.pem"), "not yet looked at");
    var world = RealWorld.of(1);
    var access =
        new EtcdAccess(
            world, trusting("http", authority), world.group("agent"), "/service", "orders");
    assertThatThrownBy(() -> access.use(trusting("https", authority)))
        .isInstanceOf(IOException.class);
    assertThatThrownBy(() -> access.use(trusting("https", folder.resolve("missing.pem"))))
        .isInstanceOf(IOException.class);
    assertThatCode(() -> access.use(trusting("http", authority))).doesNotThrowAnyException();
  }

  private static EtcdSettings loggingIn(FakeEtcd etcd, String password) {
    etcd.authentication = true;
    return new EtcdSettings(
        List.of(etcd.endpoint()),
        Optional.empty(),
        Optional.empty(),
        true,
        Optional.of(FakeEtcd.USER),
        Optional.of(password),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private static EtcdAccess connectedTo(FakeEtcd etcd) {
    var world = RealWorld.of(1);
    var access =
        new EtcdAccess(
            world, loggingIn(etcd, FakeEtcd.PASSWORD), world.group("agent"), "/service", "orders");
    access.store().read(LIMIT);
    return access;
  }

  @Test
  void the_old_connection_serves_while_the_new_one_logs_in() throws IOException {
    try (var old = new FakeEtcd(1);
        var fresh = new FakeEtcd(2)) {
      EtcdAccess access = connectedTo(old);
      try (EtcdStore store = access.store()) {
        fresh.beforeLogin = () -> store.read(LIMIT);
        access.use(loggingIn(fresh, FakeEtcd.PASSWORD));
        assertThat(old.reads).hasValue(2);
        assertThat(fresh.logins).hasValue(1);

        store.read(LIMIT);
        assertThat(old.reads).hasValue(2);
        assertThat(fresh.logins).hasValue(1);
      }
    }
  }

  @Test
  void new_settings_apply_even_if_etcd_rejects_them() throws IOException {
    try (var etcd = new FakeEtcd(1)) {
      EtcdAccess access = connectedTo(etcd);
      try (EtcdStore store = access.store()) {
        access.use(loggingIn(etcd, "not set in etcd yet"));
        assertThatThrownBy(() -> store.read(LIMIT)).isInstanceOf(PortFailure.Refused.class);
      }
    }
  }

  /** The format of {@code openssl ecparam -genkey} and many other tools. */
  @Test
  void a_client_key_in_sec1_format_is_accepted() throws Exception {
    Certificates certificates = new Certificates(folder).sign("server").sign("client");
    var tls =
        GrpcSslContexts.configure(
                SslContextBuilder.forServer(
                    certificates.certificateFile("server").toFile(),
                    certificates.keyFile("server").toFile()))
            .trustManager(certificates.certificateFile("ca").toFile())
            .clientAuth(ClientAuth.REQUIRE)
            .build();
    var world = RealWorld.of(1);
    try (var etcd = new FakeEtcd(1, Optional.of(tls))) {
      var settings =
          new EtcdSettings(
              List.of(etcd.endpoint()),
              Optional.empty(),
              Optional.empty(),
              true,
              Optional.empty(),
              Optional.empty(),
              Optional.of(certificates.certificateFile("ca")),
              Optional.of(certificates.certificateFile("client")),
              Optional.of(certificates.sec1KeyFile("client")));
      var access = new EtcdAccess(world, settings, world.group("agent"), "/service", "orders");
      try (var dcs = new KeyValueDcs(world, access.store())) {
        assertThat(dcs.read().members()).isEmpty();
      }
    }
  }
}
