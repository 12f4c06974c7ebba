package dev.ordeal.engine;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Cut.Flow;
import dev.ordeal.language.StepAction.Links;
import dev.ordeal.language.StepAction.Service;
import dev.ordeal.names.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Finds the links of an environment between two sets of members. */
record LinkFinder(List<Link> all, List<NodeName> store) {
  /**
   * The flows between the ends: both directions, or only the bytes from {@code from} to {@code to},
   * whichever side opened the connection.
   */
  List<Flow> flows(Links requested, List<String> from, List<String> to) {
    List<Flow> found = new ArrayList<>();
    for (Link link : all) {
      if (!serves(link, requested.services())) {
        continue;
      }
      boolean forward = from.contains(link.source()) && to.contains(link.destination());
      boolean backward = to.contains(link.source()) && from.contains(link.destination());
      boolean requests = forward || (backward && !requested.oneWay());
      boolean answers = backward || (forward && !requested.oneWay());
      if (requests || answers) {
        found.add(new Flow(link, requests, answers));
      }
    }
    return found;
  }

  /** The links between the ends; one way means connections that {@code from} opens. */
  List<Link> links(Links requested, List<String> from, List<String> to) {
    return flows(requested, from, to).stream().filter(Flow::requests).map(Flow::link).toList();
  }

  private boolean serves(Link link, Set<Service> services) {
    return services.isEmpty() || services.stream().anyMatch(service -> service.isOn(link, store));
  }
}
