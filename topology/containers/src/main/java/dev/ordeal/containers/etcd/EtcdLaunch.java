package dev.ordeal.containers.etcd;

import dev.ordeal.containers.engine.MemberContainerPlan;
import dev.ordeal.containers.store.StoreLaunch;
import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.live.network.Credentials;
import dev.ordeal.live.security.Secrets;
import dev.ordeal.names.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Starts etcd, configured by its command line. */
public record EtcdLaunch(StorePlan store, Optional<Secrets> secrets) implements StoreLaunch {
  private static final String SIGNING_KEY = Secrets.FOLDER + "/tokens.pem";
  private static final int CLIENT_PORT = StoreKind.ETCD.clientPort();
  private static final int PEER_PORT = StoreKind.ETCD.peerPorts().getFirst();

  @Override
  public MemberContainerPlan member(MemberContainerPlan bare) {
    NodeName member = bare.name();
    ConnectionSecurity security =
        secrets.<ConnectionSecurity>map(Secrets::settings).orElse(ConnectionSecurity.NONE);
    String cluster =
        store.members().stream()
            .map(each -> each + "=" + security.url(each + ":" + PEER_PORT))
            .collect(Collectors.joining(","));
    List<String> command =
        new ArrayList<>(
            List.of(
                "--name=" + member,
                "--listen-client-urls=" + security.url("0.0.0.0:" + CLIENT_PORT),
                "--advertise-client-urls=" + security.url(member + ":" + CLIENT_PORT),
                "--listen-peer-urls=" + security.url("0.0.0.0:" + PEER_PORT),
                "--initial-advertise-peer-urls=" + security.url(member + ":" + PEER_PORT),
                "--initial-cluster=" + cluster,
                "--initial-cluster-state=new",
                "--heartbeat-interval=" + store.heartbeatInterval().toMillis(),
                "--election-timeout=" + store.electionTimeout().toMillis(),
                "--pre-vote=" + store.preVote(),
                "--log-level=warn"));
    secrets.ifPresent(each -> command.addAll(securityOptions(each.settings())));
    return secrets
        .map(each -> bare.withFile(SIGNING_KEY, each.signingKey()))
        .orElse(bare)
        .withCommand(command);
  }

  /** Tokens are JWTs, which expire even while they are used. The passwords are long and random. */
  private static List<String> securityOptions(ConnectionSecurity.Tls tls) {
    List<String> options = new ArrayList<>();
    for (String side : List.of("--", "--peer-")) {
      options.add(side + "cert-file=" + Secrets.MEMBER_FILE);
      options.add(side + "key-file=" + Secrets.MEMBER_FILE);
      if (tls.clientCertificates() || side.equals("--peer-")) {
        options.add(side + "trusted-ca-file=" + Secrets.AUTHORITY_FILE);
        options.add(side + "client-cert-auth");
      }
    }
    options.add(
        "--auth-token=jwt,sign-method=ES256,priv-key=%s,ttl=%ds"
            .formatted(SIGNING_KEY, tls.tokenLifetime().toSeconds()));
    options.add("--bcrypt-cost=4");
    return options;
  }

  @Override
  public Map<String, Object> agentLogin(Secrets secrets) {
    Credentials login = secrets.cluster().login();
    return Map.of("protocol", "https", "username", login.user(), "password", login.password());
  }

  @Override
  public Map<String, String> clientVariables(Secrets secrets) {
    Credentials login = secrets.administrator().login();
    return Map.of(
        "ETCDCTL_ENDPOINTS", "https://127.0.0.1:" + CLIENT_PORT,
        "ETCDCTL_CACERT", Secrets.AUTHORITY_FILE,
        "ETCDCTL_CERT", Secrets.MEMBER_FILE,
        "ETCDCTL_KEY", Secrets.MEMBER_FILE,
        "ETCDCTL_USER", login.user() + ":" + login.password());
  }
}
