package dev.ordeal.agent.main;

import dev.ordeal.agent.configuration.BootstrapSection;
import dev.ordeal.agent.configuration.CtlSection;
import dev.ordeal.agent.configuration.LocalConfiguration;
import dev.ordeal.agent.configuration.PostgresqlSection;
import dev.ordeal.agent.configuration.RestApiSection;
import dev.ordeal.agent.configuration.ServerUser;
import dev.ordeal.agent.configuration.etcd.EtcdSection;
import dev.ordeal.agent.configuration.values.BasicCredentials;
import dev.ordeal.agent.configuration.values.ListenAddress;
import dev.ordeal.agent.configuration.values.TlsFiles;
import dev.ordeal.agent.etcd.EtcdSettings;
import dev.ordeal.agent.postgres.process.ServerSettings;
import dev.ordeal.agent.rest.RestSettings;
import dev.ordeal.agent.tls.OutgoingTls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** Converts the sections of the configuration into the settings of the components. Pure. */
final class Wiring {
  private static final Set<String> LOCAL = Set.of("*", "localhost", "0.0.0.0", "127.0.0.1", "::");

  private Wiring() {}

  static EtcdSettings etcd(EtcdSection section) {
    return new EtcdSettings(
        section.endpoints(),
        section.discovery(),
        section.discoverySuffix(),
        section.useProxies(),
        section.authentication().map(BasicCredentials::username),
        section.authentication().map(BasicCredentials::password),
        section.tls().authorities(),
        section.tls().certificate(),
        section.tls().keyOrCertificate());
  }

  static RestSettings rest(RestApiSection section) {
    return new RestSettings(
        host(section.listen()),
        section.listen().port(),
        section.connectAddress().toString(),
        section
            .authentication()
            .map(each -> new RestSettings.Credentials(each.username(), each.password())),
        section.allowList(),
        section.allowListIncludesMembers(),
        section
            .tls()
            .certificate()
            .map(certificate ->
                new RestSettings.Tls(
                    certificate,
                    section.tls().key(),
                    section.tls().keyPassword(),
                    section.tls().authorities(),
                    RestSettings.VerifyClient.valueOf(section.verifyClient().name()),
                    section.ciphers())),
        section.extraHeaders(),
        section.extraHttpsHeaders(),
        RestSettings.ServerTokens.valueOf(section.serverTokens().name()),
        new RestSettings.Timeouts(section.handshakeTimeout(), section.requestTimeout()));
  }

  private static String host(ListenAddress address) {
    return address.hosts().size() == 1 ? address.hosts().getFirst() : "*";
  }

  /** {@code user:password} for calls to other agents. */
  static Optional<String> credentials(CtlSection section) {
    return section.authentication().map(each -> each.username() + ":" + each.password());
  }

  /**
   * TLS for calls to other agents. Configured files are read at once, so that errors are reported
   * at the start; without files the context is created on demand.
   */
  static Supplier<SSLContext> towardsPeers(CtlSection section) throws IOException {
    if (!section.tls().equals(TlsFiles.NONE)) {
      SSLContext read = tls(section);
      return () -> read;
    }
    return () -> {
      try {
        return tls(section);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    };
  }

  private static SSLContext tls(CtlSection section) throws IOException {
    TlsFiles files = section.tls();
    return OutgoingTls.of(
        files.certificate(),
        files.key(),
        files.keyPassword(),
        files.authorities(),
        section.insecure());
  }

  /** The addresses of this node in the member key. */
  static Map<String, String> addresses(LocalConfiguration configuration) {
    PostgresqlSection postgresql = configuration.postgresql();
    Map<String, String> addresses = new LinkedHashMap<>();
    addresses.put("conn_url", postgresql.url());
    addresses.put("api_url", configuration.restApi().url());
    postgresql.proxyUrl().ifPresent(url -> addresses.put("proxy_url", url));
    return addresses;
  }

  /**
   * @param postgresql the effective section, of both layers
   */
  static ServerSettings server(LocalConfiguration configuration, PostgresqlSection postgresql) {
    var addresses = postgresql.addresses();
    var files = postgresql.files();
    var programs = postgresql.programs();
    var logins = postgresql.logins();
    var methods = postgresql.replicaMethods();
    var commands = postgresql.commands();
    Optional<String> service = logins.kerberosServiceName();
    return new ServerSettings(
        configuration.scope(),
        configuration.name(),
        files.dataDirectory(),
        new ServerSettings.Programs(
            programs
                .directory()
                .orElseGet(() -> binaries(programs.names().getOrDefault("postgres", "postgres"))),
            programs.names()),
        new ServerSettings.Configuration(
            files.configDirectory().resolve(files.configBaseName() + ".conf"),
            files.customConf().map(Path::toString)),
        new ServerSettings.Address(
            String.join(",", addresses.listen().hosts()),
            addresses.listen().port(),
            localHost(addresses.listen()),
            logins.useUnixSocket()),
        new ServerSettings.Logins(
            user(logins.superuser(), "postgres", service),
            user(logins.replication(), "replicator", service),
            user(logins.rewind(), "postgres", service),
            logins.database(),
            logins.passwordFile()),
        new ServerSettings.ReplicaMethods(
            methods.inOrder(), methods.custom(), methods.baseBackupOptions()),
        new ServerSettings.Commands(
            commands.callbacks(), commands.prePromote(), commands.beforeStop()),
        configuration.bootstrap().orElse(BootstrapSection.NONE));
  }

  /**
   * @param service PostgreSQL's Kerberos service name, {@code krbsrvname}
   */
  private static ServerSettings.User user(
      ServerUser user, String otherwise, Optional<String> service) {
    SortedMap<String, String> options = new TreeMap<>(user.options());
    service.ifPresent(name -> options.put("krbsrvname", name));
    return new ServerSettings.User(user.username().orElse(otherwise), user.password(), options);
  }

  /** The host at which the agent reaches its own server. */
  private static String localHost(ListenAddress listen) {
    return listen.hosts().stream().anyMatch(LOCAL::contains)
        ? "localhost"
        : listen.hosts().getFirst();
  }

  private static Path binaries(String server) {
    String path = Optional.ofNullable(System.getenv("PATH")).orElse("/usr/bin");
    return Stream.of(path.split(":", -1))
        .map(Path::of)
        .filter(folder -> Files.isExecutable(folder.resolve(server)))
        .findFirst()
        .orElse(Path.of("/usr/bin"));
  }
}
