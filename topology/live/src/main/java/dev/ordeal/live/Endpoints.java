package dev.ordeal.live;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.ClientRoute;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.running.Access.Endpoint;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.network.HttpService;
import dev.ordeal.live.sessions.ClientAddresses;
import dev.ordeal.names.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The addresses at which an environment can be reached. Clients connect through their links, so
 * that link faults affect them; every other address is the container's own, which bypasses the
 * links.
 */
public record Endpoints(EnvironmentPlan plan, Addresses addresses) {
  /** Those of the clients for writes come first. */
  public List<Endpoint> all() {
    List<Endpoint> all = new ArrayList<>();
    plan.writeLinks().forEach(link -> all.add(client("writes", "primary", link)));
    plan.readLinks().forEach(link -> all.add(client("reads", "replica", link)));
    addresses
        .virtualEndpoint(plan, new Sessions.Entry.Primary())
        .ifPresent(virtual ->
            all.add(
                new Endpoint(Link.CLIENTS, "writes, at the virtual address", virtual.toString())));
    for (NodeName node : plan.nodes()) {
      all.add(
          new Endpoint(
              node.value(), "PostgreSQL", addresses.of(node, ServicePorts.POSTGRESQL).toString()));
      http(node, "REST API", ServicePorts.REST).ifPresent(all::add);
    }
    StoreKind store = plan.store().kind();
    for (NodeName member : plan.store().members()) {
      if (LiveStores.of(store).servesHttp()) {
        http(member, store.product(), store.clientPort()).ifPresent(all::add);
      } else {
        String address = addresses.of(member, store.clientPort()).toString();
        all.add(new Endpoint(member.value(), store.product(), address));
      }
    }
    for (NodeName proxy : plan.proxyNames()) {
      http(proxy, "HAProxy statistics", ServicePorts.PROXY_STATISTICS).ifPresent(all::add);
    }
    return all;
  }

  private Endpoint client(String use, String role, Link link) {
    String way =
        switch (plan.route()) {
          case ClientRoute.Direct _ -> "while " + link.destination() + " is a " + role;
          case ClientRoute.Proxied(var proxies)
              when proxies.size() == 1 && plan.frontPooler().isEmpty() ->
              "through the proxy";
          case ClientRoute.Proxied _, ClientRoute.Hops _ -> "through " + link.destination();
        };
    // psql does not send the header of the PROXY protocol.
    return ClientAddresses.areSentOn(plan, link)
        ? new Endpoint(
            Link.CLIENTS,
            use + ", " + way + ", bypassing its link",
            addresses.upstream(link).toString())
        : new Endpoint(Link.CLIENTS, use + ", " + way, addresses.listen(link).toString());
  }

  private Optional<Endpoint> http(NodeName member, String service, int port) {
    return HttpService.of(plan, addresses, member, port)
        .map(http -> new Endpoint(member.value(), service, http.uri("").toString()));
  }
}
