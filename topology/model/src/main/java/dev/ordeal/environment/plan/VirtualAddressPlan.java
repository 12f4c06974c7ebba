package dev.ordeal.environment.plan;

import dev.ordeal.environment.Link;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Values;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * An IP address that moves between the members at which clients enter for writes.
 *
 * @param address that of a Compose project; Ordeal chooses its own
 * @param interval of the advertisements and health checks of Ordeal's keepalived
 */
public record VirtualAddressPlan(Optional<String> address, Duration interval) {
  private static final String OCTET = "(25[0-5]|(2[0-4]|1\\d|[1-9]?)\\d)";
  private static final Field<String> ADDRESS =
      Field.optional(
          "address",
          Scalars.TEXT.that(
              text -> text.matches(OCTET + "(\\." + OCTET + "){3}"),
              "invalid IPv4 address",
              "write it without a prefix length"),
          "The address that a Compose project moves.");
  private static final Field<Duration> INTERVAL =
      Field.optional(
          "interval",
          Scalars.milliseconds("keepalived", Duration.ofMillis(100), Duration.ofSeconds(10)),
          "The time between keepalived's advertisements, and between its health checks.");

  static final Field<UnaryOperator<Optional<VirtualAddressPlan>>> KEY =
      Field.optional(
          "virtual-address",
          SwitchOrForm.of(
              Form.of("`virtual-address`", ADDRESS, INTERVAL),
              new VirtualAddressPlan(Optional.empty(), Duration.ofSeconds(1)),
              (base, values) ->
                  new VirtualAddressPlan(
                      values.get(ADDRESS).or(base::address), values.get(INTERVAL, base.interval))),
          "Clients connect to one address, which is on a proxy or, without proxies, on the"
              + " primary.");

  /** The members that can hold the address; none if there is no such address. */
  public static List<NodeName> candidates(EnvironmentPlan plan) {
    return plan.virtualAddress().isEmpty() ? List.of() : destinations(plan.writeLinks());
  }

  /** Whether reads from replicas use the address too. */
  public static boolean takesReads(EnvironmentPlan plan) {
    return plan.virtualAddress().isPresent()
        && plan.offers(Capability.ROUTED_READS)
        && destinations(plan.readLinks()).containsAll(candidates(plan));
  }

  private static List<NodeName> destinations(List<Link> links) {
    return links.stream().map(link -> new NodeName(link.destination())).toList();
  }

  void check(EnvironmentPlan plan, Values file, Problems problems) {
    Position place = file.positionOf(KEY);
    boolean isCopy = file.has(ComposeForm.COMPOSE) || !plan.offers(Capability.MANAGED_SETTINGS);
    if (isCopy
        && (address.isEmpty()
            || file.mapping().at(KEY.name() + "." + INTERVAL.name()).isPresent())) {
      problems.add(
          place,
          "a Compose project moves its virtual address itself",
          "write only `{ address: ... }`");
    } else if (!isCopy && address.isPresent()) {
      problems.add(
          place, "`address` is only valid in a Compose environment", "use `virtual-address: on`");
    } else if (candidates(plan).size() < 2) {
      problems.add(
          place,
          "a virtual address needs two members that can hold it",
          isCopy ? "list them in `route.writes`" : "set `proxy: { count: 2 }`, or `route: direct`");
    } else if (plan.offers(Capability.SECURITY) || plan.offers(Capability.PROXY_PROTOCOL)) {
      problems.add(
          place,
          "a virtual address cannot be combined with `security` or `proxy-protocol`",
          "remove one of them");
    }
  }
}
