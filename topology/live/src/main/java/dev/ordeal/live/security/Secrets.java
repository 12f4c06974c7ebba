package dev.ordeal.live.security;

import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.network.ClientTls;
import dev.ordeal.live.network.Credentials;
import dev.ordeal.names.NodeName;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The keys and passwords of one environment. They are generated when it starts, and stored only in
 * its containers.
 */
public final class Secrets {
  /** In every member. */
  public static final String FOLDER = "/etc/ordeal/tls";

  /** The certificate of the authority. */
  public static final String AUTHORITY_FILE = FOLDER + "/authority.pem";

  /** The member's own certificate and key. */
  public static final String MEMBER_FILE = FOLDER + "/member.pem";

  /** The keys that belong to the other cluster. */
  public static final String OTHER_PREFIX = "/other-cluster/";

  private static final SecureRandom RANDOM = new SecureRandom();

  private final EnvironmentPlan plan;
  private final ConnectionSecurity.Tls settings;
  private final CertificateAuthority authority;
  private final Instant usualExpiry;
  private final StoreAccount administrator;
  private final StoreAccount cluster;
  private final StoreAccount otherCluster;
  private final ClientTls harness;
  private final String signingKey = CertificateAuthority.privateKey(CertificateAuthority.newKeys());
  private final String agentToken = randomToken();
  private final String gossipKey = Base64.getEncoder().encodeToString(randomBytes(32));

  /**
   * @param prefix of the cluster's keys in the store
   */
  public Secrets(
      EnvironmentPlan plan, ConnectionSecurity.Tls settings, String prefix, Instant now) {
    this.plan = plan;
    this.settings = settings;
    authority = new CertificateAuthority(now);
    usualExpiry = now.plus(CertificateAuthority.VALIDITY);
    // Patroni's certificates must have no CN, or the JSON gateway of a store refuses them.
    administrator = account("root", "CN=root", "/");
    cluster = account("cluster", "O=cluster", settings.accessControl() ? prefix : "/");
    otherCluster =
        account("other-cluster", "O=other-cluster", settings.accessControl() ? OTHER_PREFIX : "/");
    harness = clientOf(administrator);
  }

  private static StoreAccount account(String user, String subject, String prefix) {
    return new StoreAccount(new Credentials(user, randomToken()), subject, prefix);
  }

  private static String randomToken() {
    return UUID.nameUUIDFromBytes(randomBytes(16)).toString();
  }

  private static byte[] randomBytes(int count) {
    byte[] bytes = new byte[count];
    RANDOM.nextBytes(bytes);
    return bytes;
  }

  public ConnectionSecurity.Tls settings() {
    return settings;
  }

  /** The account of Ordeal's sensors and faults. */
  public StoreAccount administrator() {
    return administrator;
  }

  /** The certificate of the authority, in PEM format. */
  public String authority() {
    return authority.certificate();
  }

  /** All passwords, tokens and symmetric keys. */
  public List<String> tokens() {
    return List.of(
        administrator.login().password(),
        cluster.login().password(),
        otherCluster.login().password(),
        agentToken,
        gossipKey);
  }

  /** The account of the agents. */
  public StoreAccount cluster() {
    return cluster;
  }

  /** An account that exists only to be refused. */
  public StoreAccount otherCluster() {
    return otherCluster;
  }

  /** The certificate of Ordeal's sensors and faults. */
  public ClientTls harness() {
    return harness;
  }

  /** A new client certificate of {@code account}. */
  public ClientTls clientOf(StoreAccount account) {
    return authority
        .issue(account.subject(), List.of(account.login().user()), usualExpiry)
        .client();
  }

  /** A private key in PEM format, with which the store's members sign tokens. */
  public String signingKey() {
    return signingKey;
  }

  /** A symmetric key in Base64, with which they encrypt gossip. */
  public String gossipKey() {
    return gossipKey;
  }

  /** A token with which each of the store's processes is managed locally. */
  public String agentToken() {
    return agentToken;
  }

  /**
   * A new certificate of a member.
   *
   * @param notAfter empty for one that outlasts the environment
   */
  public CertificateAuthority.Issued issue(
      NodeName member, Addresses addresses, Optional<Instant> notAfter) {
    List<String> names =
        new ArrayList<>(List.of(member.value(), "localhost", "127.0.0.1", addresses.of(member)));
    if (plan.store().members().contains(member)) {
      // Members compare a peer's certificate with the address from which it connects. Consul's
      // servers are known by one name.
      names.addAll(List.of(addresses.toxiproxy(), "server.dc1.consul"));
    }
    String subject = plan.nodes().contains(member) ? cluster.subject() : "O=" + member;
    return authority.issue(subject, names, notAfter.orElse(usualExpiry));
  }
}
