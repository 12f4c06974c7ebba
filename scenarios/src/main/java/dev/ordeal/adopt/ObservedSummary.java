package dev.ordeal.adopt;

import dev.ordeal.adopt.Adoption.Line;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.observed.ObservedProject;
import dev.ordeal.environment.observed.ObservedProject.Member;
import dev.ordeal.environment.plan.Replication;
import dev.ordeal.environment.plan.StorePortKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes an observed project in a line for each member and setting.
 *
 * @param name the member's name for a service
 */
record ObservedSummary(ObservedProject observed, UnaryOperator<String> name) {
  List<Line> lines() {
    List<Line> lines = new ArrayList<>();
    observed.nodes().forEach(node -> lines.add(member("node", node)));
    observed.store().members().forEach(store -> lines.add(member("store", store)));
    observed.store().gateways().forEach(gateway -> lines.add(member("gateway", gateway)));
    observed.route().through().forEach(hop -> lines.add(member("proxy", hop)));
    lines.add(new Line("writes", writes()));
    lines.add(new Line("reads", reads()));
    observed
        .virtualAddress()
        .ifPresent(address ->
            lines.add(new Line("address", "clients enter at the virtual address " + address)));
    lines.add(new Line("agent", agent()));
    lines.add(new Line("replication", replication()));
    lines.add(
        new Line(
            "login",
            "user %s, database %s"
                .formatted(observed.clients().user(), observed.clients().database())));
    observed.others().forEach((other, role) -> lines.add(new Line("other", other + ": " + role)));
    observed.untested().forEach(part -> lines.add(new Line("not tested", part)));
    observed.notes().forEach(note -> lines.add(new Line("note", note)));
    lines.add(
        new Line(
            "time",
            String.format(
                Locale.ROOT,
                "healthy after %.1f s, discovery took %.1f s more",
                observed.elapsed().untilHealthy().toMillis() / 1e3,
                observed.elapsed().discovery().toMillis() / 1e3)));
    return lines;
  }

  private Line member(String subject, Member member) {
    String own = name.apply(member.service());
    String ports =
        Stream.concat(
                member.ports().entrySet().stream()
                    .map(port -> port.getValue() + " (" + purpose(port.getKey()) + ")"),
                member.other().stream().map(String::valueOf))
            .collect(Collectors.joining(", "));
    return new Line(
        subject,
        "%s%s: %s; ports %s"
            .formatted(
                own,
                own.equals(member.service()) ? "" : " (service " + member.service() + ")",
                member.description(),
                ports));
  }

  private String purpose(int port) {
    return switch (port) {
      case ServicePorts.POSTGRESQL -> "PostgreSQL";
      case ServicePorts.REST -> "REST API";
      case ServicePorts.PROXY_PRIMARY -> "writes";
      case ServicePorts.PROXY_REPLICAS -> "reads";
      case ServicePorts.PROXY_STATISTICS -> "statistics";
      default -> StorePortKeys.purpose(observed.store().kind(), port);
    };
  }

  private String writes() {
    return observed.route().isDirect()
        ? "to the primary in a list of all nodes"
        : entries(observed.route().writes(), ServicePorts.PROXY_PRIMARY);
  }

  private String reads() {
    ObservedProject.Route route = observed.route();
    if (route.isDirect()) {
      return "to a replica in the same list";
    }
    if (route.reads().services().isEmpty()) {
      return "no port";
    }
    return entries(route.reads(), ServicePorts.PROXY_REPLICAS)
        + (route.readsIncludePrimary() ? ", from the primary too" : "")
        + route.balance().map(balance -> ", " + ObservedEnvironment.word(balance)).orElse("");
  }

  private String entries(ObservedProject.Entries entries, int purpose) {
    String database = entries.database().map(alias -> ", database " + alias).orElse("");
    return entries.services().stream()
        .flatMap(service ->
            Stream.concat(observed.route().through().stream(), observed.nodes().stream())
                .filter(member -> member.service().equals(service)))
        .map(member -> name.apply(member.service()) + ":" + member.ports().get(purpose))
        .collect(Collectors.joining(", else ", "at ", database));
  }

  private String agent() {
    ObservedProject.Agent agent = observed.agent();
    return agent.program().orElse("not recognized")
        + agent.timing().map(timing -> ": " + times(timing)).orElse(", observed through SQL only")
        + agent.keyPrefix().map(keys -> "; keys in " + keys).orElse("");
  }

  static String times(ObservedProject.Timing timing) {
    return "ttl %d s, loop_wait %d s, retry_timeout %d s"
        .formatted(
            timing.timeToLive().toSeconds(),
            timing.loopWait().toSeconds(),
            timing.retryTimeout().toSeconds());
  }

  private String replication() {
    Replication replication = observed.replication();
    int standbys = replication.synchronousStandbys();
    return ObservedEnvironment.word(replication.mode())
        + (standbys == 0 ? "" : standbys == 1 ? ", 1 standby" : ", " + standbys + " standbys");
  }
}
