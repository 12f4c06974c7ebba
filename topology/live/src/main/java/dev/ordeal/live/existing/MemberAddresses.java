package dev.ordeal.live.existing;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.ExistingPlan;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.names.NodeName;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** The members' own addresses. No traffic passes Ordeal, so links only name what a cut means. */
record MemberAddresses(ExistingPlan plan, List<Link> links) implements Addresses {
  @Override
  public String of(NodeName member) {
    return of(member, ServicePorts.POSTGRESQL).address();
  }

  @Override
  public Endpoint of(NodeName member, int purpose) {
    return Endpoint.parse(
        purpose == ServicePorts.REST
            ? plan.member(member).restApi().orElseThrow().replaceFirst(".*//", "")
            : plan.member(member).postgresql());
  }

  @Override
  public Optional<SSLContext> tls(NodeName member, int purpose) {
    return plan.member(member)
        .restApi()
        .filter(url -> purpose == ServicePorts.REST)
        .flatMap(PatroniApi::tls);
  }

  /** An address may be virtual or translated, so servers are told apart by their start times. */
  @Override
  public Optional<String> memberAt(String address) {
    return Optional.empty();
  }

  @Override
  public String toxiproxy() {
    throw new UnsupportedOperationException("a cluster that already runs has no Toxiproxy");
  }

  @Override
  public Endpoint listen(Link link) {
    return upstream(link);
  }
}
