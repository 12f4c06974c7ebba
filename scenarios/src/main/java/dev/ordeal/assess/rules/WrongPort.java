package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.environment.configuration.HaproxyServer;
import dev.ordeal.environment.configuration.PatroniFile;
import dev.ordeal.environment.configuration.RouteMistake;
import dev.ordeal.environment.configuration.RouteMistakes;
import dev.ordeal.yaml.Position;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** HAProxy's checks or sessions go to a port on which the node has no such service. */
final class WrongPort implements AdviceRule {
  /** What the comparison of the user's files shows. */
  static List<RouteMistake> mistakes(Situation situation) {
    List<PatroniFile> files =
        situation.settings().nodes().stream()
            .filter(node -> !UnreachableNode.isProbablyOverridden(node, situation.settings()))
            .flatMap(node -> node.patroni().stream())
            .toList();
    return situation
        .settings()
        .writes()
        .map(section -> RouteMistakes.of(section, files, situation.facts().pooler()))
        .orElse(List.of());
  }

  /** The diagnosis of any reason for which clients cannot reach some primary. */
  static RuleResult unreachable(Advice advice) {
    return RuleResult.of(advice)
        .predicting(Harm.NO_WRITES, StandardFailure.waitingForLease())
        .predicting(Harm.NO_WRITES, StandardFailure.SWITCHOVER, StandardFailure.SERVER_CRASH)
        .explaining(finding ->
            List.of(Harm.NO_WRITES, Harm.NOT_RECOVERED, Harm.MISROUTED).contains(finding.harm()));
  }

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    List<Advice> all =
        mistakes(situation).stream().flatMap(each -> advice(each, situation).stream()).toList();
    Map<String, Advice> byChange = new LinkedHashMap<>();
    all.forEach(each -> byChange.putIfAbsent(each.change(), each));
    return byChange.values().stream()
        .reduce((one, other) ->
            new Advice(
                one.cause() + ", and " + other.cause(),
                one.change() + " " + other.change(),
                "",
                Stream.concat(one.settings().stream(), other.settings().stream()).toList()))
        .map(WrongPort::unreachable);
  }

  private static Optional<Advice> advice(RouteMistake mistake, Situation situation) {
    List<HaproxyServer> servers = situation.settings().servers();
    // One value suits all servers only if each has a host of its own.
    boolean isEditable =
        servers.stream().map(each -> each.address().host()).distinct().count() == servers.size();
    Position place = mistake.position();
    return switch (mistake) {
      case RouteMistake.CheckPort port ->
          advice(
              "HAProxy checks port %d (%s), but the REST API has %d"
                  .formatted(port.wrong(), place, port.right()),
              "Check port %d.".formatted(port.right()),
              isEditable,
              Setting.server("port", port.right()));
      case RouteMistake.ServerPort port ->
          advice(
              "HAProxy connects to port %d (%s), but PostgreSQL has %d"
                  .formatted(port.wrong(), place, port.right()),
              "Connect to port %d; if %d is a pooler's, add `--pooler yes` instead."
                  .formatted(port.right(), port.wrong()),
              isEditable,
              Setting.serverPort(port.right()));
      case RouteMistake.CheckTls tls ->
          Optional.of(
              tls.apiHasTls()
                  ? new Advice(
                      "the REST API has TLS, but HAProxy checks without it (%s)".formatted(place),
                      "Add `check-ssl` to each server by hand, with `verify` and `ca-file` as your"
                          + " certificates need.",
                      "")
                  : new Advice(
                      "HAProxy checks with TLS (%s), but the REST API has none".formatted(place),
                      "Remove TLS from the checks, or set `restapi.certfile`.",
                      ""));
      case RouteMistake.SharedAddress _ -> Optional.empty();
    };
  }

  private static Optional<Advice> advice(
      String cause, String change, boolean isEditable, Setting setting) {
    return Optional.of(new Advice(cause, change, "", isEditable ? List.of(setting) : List.of()));
  }

  @Override
  public String source() {
    return Sources.haproxy("5.2-port");
  }
}
