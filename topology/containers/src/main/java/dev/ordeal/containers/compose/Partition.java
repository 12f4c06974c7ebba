package dev.ordeal.containers.compose;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Cut;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Tells whether a network cut isolates a member completely, so that it must also lose the services
 * to which it has no links.
 *
 * @param links all links of the copy
 * @param cut the flows of one cut
 */
record Partition(List<Link> links, List<Cut.Flow> cut) {
  /**
   * Whether the member is cut off alone, or with others from the clients.
   *
   * @param incoming whether to judge the data that it receives, or else the data that it sends
   */
  boolean isolates(String member, boolean incoming) {
    Set<String> side = new HashSet<>(Set.of(member));
    for (int size = 0; size < side.size(); ) {
      size = side.size();
      for (Link link : links) {
        if (side.contains(link.destination()) && carries(link, incoming)) {
          side.add(link.source());
        }
        if (side.contains(link.source()) && carries(link, !incoming)) {
          side.add(link.destination());
        }
      }
    }
    boolean hadClients =
        links.stream()
            .anyMatch(
                link -> link.source().equals(Link.CLIENTS) && side.contains(link.destination()));
    return !side.contains(Link.CLIENTS) && (side.size() == 1 || hadClients);
  }

  private boolean carries(Link link, boolean requests) {
    return cut.stream()
        .noneMatch(
            flow -> flow.link().equals(link) && (requests ? flow.requests() : flow.answers()));
  }
}
