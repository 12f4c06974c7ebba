package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.ClusterSettings;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.environment.configuration.PatroniModes;
import dev.ordeal.environment.configuration.RouteMistake;
import java.util.Optional;
import java.util.stream.Stream;

/** A node can become the primary, but no server of HAProxy leads to it. */
final class MissingServer implements AdviceRule {
  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    String change = "Give each node one enabled `server` line with its own address.";
    return shared(situation)
        .map(cause -> WrongPort.unreachable(new Advice(cause, change, "")))
        .or(() ->
            disabled(situation)
                .or(() -> absent(situation))
                .map(cause ->
                    RuleResult.of(new Advice(cause, change, ""))
                        .risking(
                            "When that node becomes the primary, writes do not resume",
                            true,
                            "no standard failure chooses the successor")));
  }

  private static Optional<String> shared(Situation situation) {
    return WrongPort.mistakes(situation).stream()
        .flatMap(each ->
            each instanceof RouteMistake.SharedAddress shared ? Stream.of(shared) : Stream.empty())
        .map(shared ->
            "the servers `%s` and `%s` both lead to %s (%s)"
                .formatted(
                    shared.first().name(),
                    shared.server().name(),
                    shared.server().address().host(),
                    shared.position()))
        .findFirst();
  }

  private static Optional<String> disabled(Situation situation) {
    return situation.settings().servers().stream()
        .filter(server -> server.has("disabled") && server.line().is("server"))
        .map(server ->
            "the server `%s` is disabled (%s)".formatted(server.name(), server.line().position()))
        .findFirst();
  }

  private static Optional<String> absent(Situation situation) {
    ClusterSettings settings = situation.settings();
    long candidates =
        settings.nodes().stream()
            .filter(node ->
                settings.local(node, "tags.nofailover").filter(PatroniModes::isTrue).isEmpty())
            .count();
    int servers = settings.servers().size();
    return Optional.of(
            "HAProxy has %d servers for writes, but there are files of %d nodes that can lead"
                .formatted(servers, candidates))
        .filter(_ -> servers > 0 && servers < candidates);
  }

  @Override
  public String source() {
    return Sources.haproxy("4.2-server");
  }
}
