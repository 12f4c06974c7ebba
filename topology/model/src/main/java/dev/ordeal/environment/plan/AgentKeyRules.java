package dev.ordeal.environment.plan;

import dev.ordeal.environment.configuration.PatroniKeys;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Suggestion;
import dev.ordeal.yaml.Values;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Refuses the dynamic settings and tags that an agent would ignore. */
final class AgentKeyRules {
  private static final List<String> SETTINGS =
      Stream.of(PatroniKeys.TRANSLATED, PatroniKeys.PASSED_ON, Set.of("pause", "standby_cluster"))
          .flatMap(Set::stream)
          .sorted()
          .toList();

  /** Any other tag is the user's own, which Patroni publishes. */
  private static final List<String> TAGS =
      Stream.concat(
              PatroniKeys.DECIDING_TAGS.stream(),
              Stream.of("clonefrom", "replicatefrom", "nostream"))
          .sorted()
          .toList();

  private AgentKeyRules() {}

  /** A value that was imported from Patroni's own file is tested as it is. */
  static void checkValues(EnvironmentPlan plan, Values file, Problems problems) {
    plan.agent()
        .configuration()
        .forEach((setting, value) ->
            file.mapping()
                .at("agent.configuration." + setting)
                .map(LocatedNode::position)
                .filter(place -> place.file().equals(file.position().file()))
                .ifPresent(place -> DynamicValues.check(setting, value, place, problems)));
  }

  static void check(EnvironmentPlan plan, Position settings, Position tags, Problems problems) {
    if (StoredInput.contains(settings)) {
      return;
    }
    if (plan.hasArchive()
        && DynamicConfiguration.of(plan, Map.of()).get("postgresql") instanceof Map<?, ?> postgresql
        && postgresql.containsKey("recovery_conf")) {
      problems.add(
          settings, "`archive: on` overrides `postgresql.recovery_conf`", "remove one of them");
    }
    // The agent of a user's image may have further settings.
    if (plan.images().custom().isEmpty()) {
      plan.agent().configuration().keySet().stream()
          .filter(key -> !SETTINGS.contains(key))
          .forEach(key ->
              problems.add(
                  settings,
                  "unknown dynamic setting `" + key + "`",
                  Suggestion.hint(key, SETTINGS)));
    }
    plan.agent().tags().values().stream()
        .flatMap(each -> each.keySet().stream())
        .distinct()
        .filter(tag -> !TAGS.contains(tag))
        .forEach(tag ->
            Suggestion.nearest(tag, TAGS)
                .ifPresent(meant ->
                    problems.add(
                        tags,
                        "the tag `" + tag + "` has no effect",
                        "did you mean `" + meant + "`?")));
  }
}
