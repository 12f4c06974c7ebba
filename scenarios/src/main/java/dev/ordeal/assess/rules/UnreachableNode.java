package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.ClusterSettings;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.input.UserFile;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** A node listens on, or announces, a loopback address, although the others are on other hosts. */
final class UnreachableNode implements AdviceRule {
  /** With an optional port or prefix length. */
  static final Predicate<String> LOOPBACK =
      Pattern.compile("(localhost|127\\.[\\d.]+|\\[?::1]?)([:/]\\d+)?").asMatchPredicate();

  private static final List<String> PATHS =
      List.of(
          "restapi.connect_address",
          "postgresql.connect_address",
          "restapi.listen",
          "postgresql.listen");

  /** Whether any file announces an address on the network. */
  static boolean hasSeveralHosts(ClusterSettings settings) {
    return settings.nodes().stream()
        .flatMap(node ->
            PATHS.subList(0, 2).stream().flatMap(path -> settings.local(node, path).stream()))
        .anyMatch(address -> address.matches("[\\w.-]+:\\d+") && !LOOPBACK.test(address));
  }

  /** Whether a file has only loopback addresses although HAProxy has several hosts. */
  static boolean isProbablyOverridden(UserFile node, ClusterSettings settings) {
    return !hasSeveralHosts(settings)
        && settings.local(node, "restapi.connect_address").filter(LOOPBACK).isPresent()
        && settings.servers().stream()
                .map(server -> server.address().host())
                .filter(LOOPBACK.negate())
                .distinct()
                .count()
            > 1;
  }

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    ClusterSettings settings = situation.settings();
    return settings.nodes().stream()
        .filter(node -> hasSeveralHosts(settings) || isProbablyOverridden(node, settings))
        .flatMap(node ->
            PATHS.stream()
                .filter(path -> settings.local(node, path).filter(LOOPBACK).isPresent())
                .map(
                    path -> "`%s` is a loopback address (%s)".formatted(path, node.position(path))))
        .findFirst()
        .map(cause ->
            RuleResult.of(new Advice(cause, "Use an address that the other hosts can reach.", ""))
                .risking(
                    hasSeveralHosts(settings)
                        ? "The other nodes and the proxy cannot reach a node"
                        : "Unless `PATRONI_*` variables override its addresses, a node cannot be"
                            + " reached",
                    hasSeveralHosts(settings),
                    ConflictingNodes.OWN_ADDRESSES));
  }

  @Override
  public String source() {
    return Sources.LOCAL_SETTINGS;
  }
}
