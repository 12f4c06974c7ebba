package dev.ordeal.live.network;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.VirtualAddressPlan;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.names.NodeName;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** Where the members of an environment and its links listen. */
public interface Addresses {
  /** Every link, always in the same order. */
  List<Link> links();

  /** The address of the container that carries all links. */
  String toxiproxy();

  /** The container's own address. */
  String of(NodeName member);

  /**
   * Where a member serves a purpose, past the links.
   *
   * @param purpose a port of {@link dev.ordeal.environment.ServicePorts}
   * @throws IllegalArgumentException when it does not serve it
   */
  Endpoint of(NodeName member, int purpose);

  /** Where Toxiproxy listens for {@code link}. */
  Endpoint listen(Link link);

  /** Where Toxiproxy connects for {@code link}. */
  default Endpoint upstream(Link link) {
    return of(new NodeName(link.destination()), link.port());
  }

  /** Every address to which Toxiproxy connects for {@code member}. */
  default List<String> upstreams(NodeName member) {
    return List.of(of(member));
  }

  /** The member whose container has {@code address}. */
  Optional<String> memberAt(String address);

  /** Present if the member serves the purpose with TLS. */
  default Optional<SSLContext> tls(NodeName member, int purpose) {
    return Optional.empty();
  }

  /** Whether the certificate of an HTTPS service must name the host in its address. */
  default boolean verifiesHosts() {
    return false;
  }

  /** The address that moves between members, if there is one. */
  default Optional<String> virtualAddress() {
    return Optional.empty();
  }

  /**
   * Where clients connect for {@code entry} instead of its links, if that is the virtual address.
   */
  default Optional<Endpoint> virtualEndpoint(EnvironmentPlan plan, Sessions.Entry entry) {
    return virtualAddress()
        .filter(_ ->
            entry instanceof Sessions.Entry.Primary
                || (entry instanceof Sessions.Entry.Replicas
                    && VirtualAddressPlan.takesReads(plan)))
        .map(address -> {
          Link first = entry.links(plan).getFirst();
          return new Endpoint(address, of(new NodeName(first.destination()), first.port()).port());
        });
  }
}
