package dev.ordeal.agent.rest;

import dev.ordeal.agent.cycle.NodeSnapshot;
import dev.ordeal.agent.policy.model.HostPort;
import dev.ordeal.agent.policy.model.StoreView;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a caller may use the methods that change something: by its address, then its
 * certificate, then its password.
 */
final class AccessRules {
  private final RestSettings settings;

  AccessRules(RestSettings settings) {
    this.settings = settings;
  }

  /** The response that rejects the request; empty when it is allowed. */
  Optional<RestResponse> refusal(RestRequest request, NodeSnapshot snapshot) {
    boolean includeMembers =
        settings.allowlistIncludeMembers() && !request.resource().equals("failsafe");
    if (includeMembers || !settings.allowlist().isEmpty()) {
      List<String> allowed = new ArrayList<>(settings.allowlist());
      if (includeMembers) {
        allowed.addAll(memberHosts(snapshot));
      }
      if (!new Allowlist(allowed, AccessRules::resolve).admits(request.caller())) {
        return Optional.of(RestResponse.text(403, "Access is denied"));
      }
    }
    boolean certificateWanted =
        settings
            .tls()
            .filter(tls -> tls.verifyClient() != RestSettings.VerifyClient.NONE)
            .isPresent();
    if (certificateWanted && !request.clientCertificate()) {
      return Optional.of(RestResponse.text(403, "client certificate required"));
    }
    return BasicAuthentication.refusal(settings.credentials(), request.authorization())
        .map(reason ->
            RestResponse.text(401, reason)
                .withHeader("WWW-Authenticate", "Basic realm=\"Patroni\""));
  }

  private static List<String> memberHosts(NodeSnapshot snapshot) {
    return snapshot.store().orElse(StoreView.EMPTY).members().values().stream()
        .flatMap(member -> HostPort.of(member.apiUrl()).stream())
        .map(HostPort::host)
        .toList();
  }

  private static List<InetAddress> resolve(String host) {
    try {
      return List.of(InetAddress.getAllByName(host));
    } catch (UnknownHostException e) {
      return List.of();
    }
  }
}
