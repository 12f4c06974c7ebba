package dev.ordeal.agent.zookeeper;

import static dev.ordeal.agent.configuration.zookeeper.ZooKeeperSection.SASL;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.agent.configuration.values.TlsFiles;
import dev.ordeal.agent.configuration.zookeeper.ZooKeeperSection;
import dev.ordeal.agent.configuration.zookeeper.ZooKeeperSection.Permission;
import dev.ordeal.agent.configuration.zookeeper.ZooKeeperSection.Verification;
import dev.ordeal.agent.tls.OutgoingTls;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.apache.curator.framework.AuthInfo;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.jspecify.annotations.Nullable;

/**
 * TLS, authentication and ACLs in the form of the client libraries. They take certificates and the
 * SASL login only from settings of the whole process, so the latest instance decides those.
 */
record ClientSecurity(ZKClientConfig config, List<AuthInfo> authentication, List<ACL> acl) {
  /** Loads the settings for a connection. */
  interface Source {
    ClientSecurity get() throws IOException;
  }

  /**
   * @throws IOException when a certificate or key cannot be read
   */
  static ClientSecurity of(ZooKeeperSection settings) throws IOException {
    var config = new ZKClientConfig();
    if (settings.tls().isPresent()) {
      useTls(config, settings.tls().get(), settings.verify());
    }
    Optional<String> login = Optional.ofNullable(settings.credentials().get(SASL));
    config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, String.valueOf(login.isPresent()));
    // FIPS mode, the client's default, excludes DIGEST-MD5.
    config.setProperty("zookeeper.fips-mode", "false");
    login.map(DigestLogin::new).ifPresent(Configuration::setConfiguration);
    List<AuthInfo> authentication =
        settings.credentials().entrySet().stream()
            .filter(each -> !each.getKey().equals(SASL))
            .map(each -> new AuthInfo(each.getKey(), each.getValue().getBytes(UTF_8)))
            .toList();
    return new ClientSecurity(config, authentication, acl(settings.permissions()));
  }

  boolean usesTls() {
    return config.getBoolean(ZKClientConfig.SECURE_CLIENT);
  }

  private static void useTls(ZKClientConfig config, TlsFiles tls, Verification verify)
      throws IOException {
    SuppliedContext.context =
        OutgoingTls.of(
            tls.certificate(),
            tls.key(),
            tls.keyPassword(),
            tls.authorities(),
            verify == Verification.NONE);
    config.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
    config.setProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, "ClientCnxnSocketNetty");
    config.setProperty("zookeeper.ssl.context.supplier.class", SuppliedContext.class.getName());
    config.setProperty(
        "zookeeper.ssl.hostnameVerification", String.valueOf(verify == Verification.HOST_NAME));
  }

  /** A list that may be asked for null, as the client does. */
  private static List<ACL> acl(Map<String, Set<Permission>> permissions) {
    List<ACL> acl = new ArrayList<>();
    permissions.forEach((subject, names) ->
        acl.add(
            new ACL(
                names.stream().mapToInt(ClientSecurity::bits).reduce(0, (a, b) -> a | b),
                new Id("x509", subject))));
    return acl.isEmpty() ? ZooDefs.Ids.OPEN_ACL_UNSAFE : acl;
  }

  private static int bits(Permission permission) {
    return switch (permission) {
      case READ -> ZooDefs.Perms.READ;
      case WRITE -> ZooDefs.Perms.WRITE;
      case CREATE -> ZooDefs.Perms.CREATE;
      case DELETE -> ZooDefs.Perms.DELETE;
      case ADMIN -> ZooDefs.Perms.ADMIN;
      case ALL -> ZooDefs.Perms.ALL;
    };
  }

  /** The client instantiates this class by its name. */
  public static final class SuppliedContext implements Supplier<SSLContext> {
    private static volatile @Nullable SSLContext context;

    @Override
    public SSLContext get() {
      return Objects.requireNonNull(context);
    }
  }

  /** The JAAS configuration for {@code user:password}. */
  private static final class DigestLogin extends Configuration {
    private final Map<String, String> options = new TreeMap<>();

    DigestLogin(String credential) {
      String[] parts = credential.split(":", 2);
      options.put("username", parts[0]);
      options.put("password", parts[1]);
    }

    @Override
    public AppConfigurationEntry @Nullable [] getAppConfigurationEntry(String name) {
      if (!name.equals(ZKClientConfig.LOGIN_CONTEXT_NAME_KEY_DEFAULT)) {
        return null;
      }
      return new AppConfigurationEntry[] {
        new AppConfigurationEntry(
            "org.apache.zookeeper.server.auth.DigestLoginModule",
            AppConfigurationEntry.LoginModuleControlFlag.REQUIRED,
            options)
      };
    }
  }
}
