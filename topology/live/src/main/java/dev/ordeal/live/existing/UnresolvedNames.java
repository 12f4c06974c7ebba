package dev.ordeal.live.existing;

import dev.ordeal.live.network.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The host names of members that do not resolve on this machine.
 *
 * @param members the names of the members that have one
 */
record UnresolvedNames(List<String> hosts, List<String> members) {
  /** Of servers and REST APIs; empty if all resolve. */
  static Optional<UnresolvedNames> of(SortedMap<String, MemberEndpoints> members) {
    List<String> hosts = new ArrayList<>();
    List<String> names = new ArrayList<>();
    members.forEach((name, member) -> {
      List<String> own =
          Stream.concat(Stream.of(member.postgresql()), member.restApi().stream())
              .map(address -> Endpoint.parse(address.replaceFirst(".*//", "")))
              .filter(endpoint -> endpoint.socketAddress().isUnresolved())
              .map(Endpoint::address)
              .toList();
      hosts.addAll(own);
      if (!own.isEmpty()) {
        names.add(name);
      }
    });
    return Optional.of(new UnresolvedNames(hosts.stream().distinct().toList(), names))
        .filter(_ -> !names.isEmpty());
  }

  /**
   * @param source such as "the cluster advertises"
   */
  String cause(String source) {
    return (hosts.size() == 1
            ? "%s the host name %s, which does not resolve on this machine"
            : "%s the host names %s, which do not resolve on this machine")
        .formatted(source, String.join(", ", hosts));
  }

  /** What to change in the environment file. */
  String remedy() {
    return members.stream()
        .map(name -> "`existing.members." + name + "`")
        .collect(
            Collectors.joining(
                ", ",
                "set `postgresql` and `rest-api` of ",
                " to addresses that this machine can reach"));
  }
}
