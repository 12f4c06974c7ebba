package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.ClusterSettings;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.input.ReportedCluster;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.assess.input.UserFile;
import dev.ordeal.environment.configuration.PatroniModes;
import dev.ordeal.environment.configuration.PatroniYaml;
import java.util.Optional;
import java.util.stream.Stream;

/** In failsafe mode the primary stays only if every member accepts its {@code POST /failsafe}. */
final class BlockedFailsafe implements AdviceRule {
  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    ClusterSettings settings = situation.settings();
    if (!settings.isOn("failsafe_mode")) {
      return Optional.empty();
    }
    return settings.nodes().stream()
        .filter(node -> !ReportedCluster.made(node) && refusesMembers(node, settings))
        .findFirst()
        .map(node ->
            new Advice(
                "`restapi.allowlist` of %s does not admit the other members".formatted(node.path()),
                "Set `restapi.allowlist_include_members: true`.",
                "Every member can use the REST API of the others.",
                Setting.local("restapi.allowlist_include_members", true)))
        .or(() ->
            ConflictingNodes.difference(settings, "restapi.authentication.password")
                .map(cause -> new Advice(cause, "Give all nodes the same login.", "")))
        .map(advice ->
            RuleResult.of(advice)
                .risking(
                    "When the store is unreachable, the primary steps down despite `failsafe_mode`",
                    true,
                    ConflictingNodes.OWN_ADDRESSES));
  }

  /** Names cannot be resolved here, so only a list of loopback addresses is certain. */
  private static boolean refusesMembers(UserFile node, ClusterSettings settings) {
    return settings
            .local(node, "restapi.allowlist_include_members")
            .filter(PatroniModes::isTrue)
            .isEmpty()
        && node.at("restapi.allowlist")
            .map(PatroniYaml::joined)
            .filter(
                list -> Stream.of(list.split("\\s*,\\s*", -1)).allMatch(UnreachableNode.LOOPBACK))
            .isPresent()
        && UnreachableNode.hasSeveralHosts(settings);
  }

  @Override
  public String source() {
    return Sources.FAILSAFE_MODE;
  }
}
