package dev.ordeal.agent.etcd;

import dev.ordeal.agent.policy.model.HostPort;
import java.net.InetAddress;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The members of an etcd cluster as reported by one of them. Pure.
 *
 * @param reporter ID of the reporting member
 */
record MemberList(long reporter, List<Named> members) {
  MemberList {
    members = List.copyOf(members);
  }

  /**
   * A member as known to the others.
   *
   * @param addresses its advertised client URLs; empty before it has started
   * @param learner whether it is a learner, which serves no clients
   */
  record Named(long number, List<URI> addresses, boolean learner) {
    Named {
      addresses = List.copyOf(addresses);
    }
  }

  static MemberList of(long reporter, List<io.etcd.jetcd.cluster.Member> members) {
    return new MemberList(
        reporter,
        members.stream()
            .map(each -> new Named(each.getId(), each.getClientURIs(), each.isLearner()))
            .toList());
  }

  /**
   * The addresses of members that are not in use yet.
   *
   * @param used the addresses in use
   * @param reached IDs of the members at these addresses, if they have answered
   * @param reporterAddress address of the reporting member
   */
  List<URI> others(Collection<URI> used, Set<Long> reached, URI reporterAddress) {
    return members.stream()
        .filter(each -> !each.learner() && !reached.contains(each.number()))
        .filter(each -> each.addresses().stream().noneMatch(used::contains))
        .flatMap(each -> each.addresses().stream())
        .filter(address -> isUsable(address, reporterAddress))
        .distinct()
        .toList();
  }

  /**
   * Rejects local addresses of remote members: many advertise {@code localhost}, the default, which
   * is another member or none from here. Also rejects http addresses from a member reached by TLS,
   * since they would receive the password unencrypted.
   */
  private static boolean isUsable(URI address, URI reporterAddress) {
    Optional<String> host = HostPort.of(address.toString()).map(HostPort::host);
    Optional<String> reporterHost = HostPort.of(reporterAddress.toString()).map(HostPort::host);
    if (host.isEmpty() || reporterHost.isEmpty()) {
      return false;
    }
    boolean allowedScheme =
        "https".equals(address.getScheme())
            || ("http".equals(address.getScheme()) && "http".equals(reporterAddress.getScheme()));
    return allowedScheme && (!isOnlyLocal(host.get()) || isOnlyLocal(reporterHost.get()));
  }

  private static boolean isOnlyLocal(String host) {
    if (host.equals("localhost")) {
      return true;
    }
    try {
      InetAddress address = InetAddress.ofLiteral(host);
      return address.isLoopbackAddress() || address.isAnyLocalAddress();
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
