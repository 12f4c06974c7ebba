package dev.ordeal.environment;

import dev.ordeal.names.NodeName;
import java.util.List;

/**
 * A directed connection path: it carries exactly the connections from {@code source} to {@code
 * port} of {@code destination}. {@code source} is the name of a member, or {@link #CLIENTS}.
 */
public record Link(String source, String destination, int port) {
  /** The source of the workload's connections. */
  public static final String CLIENTS = "clients";

  /** The links from {@code source} to each port of each destination other than itself. */
  public static List<Link> between(
      String source, List<NodeName> destinations, List<Integer> ports) {
    return destinations.stream()
        .map(NodeName::value)
        .filter(destination -> !destination.equals(source))
        .flatMap(destination -> ports.stream().map(port -> new Link(source, destination, port)))
        .toList();
  }

  @Override
  public String toString() {
    return "link " + source + "->" + destination + ":" + port;
  }
}
