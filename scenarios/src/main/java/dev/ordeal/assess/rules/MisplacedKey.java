package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.ClusterSettings;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.assess.input.UserFile;
import dev.ordeal.environment.configuration.PatroniModes;
import dev.ordeal.yaml.LocatedNode;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A dynamic setting stands in a section in which Patroni does not read it. */
final class MisplacedKey implements AdviceRule {
  private record Stray(LocatedNode.Scalar key, String path, String value) {}

  /** Whether {@code key} is spelled correctly for some section of the dynamic configuration. */
  static boolean belongsElsewhere(String key) {
    return home(key).isPresent();
  }

  /** Its path in the dynamic configuration. */
  private static Optional<String> home(String key) {
    return SectionKeys.DYNAMIC.contains(key)
        ? Optional.of(key)
        : Optional.of("postgresql." + key).filter(_ -> SectionKeys.SWITCHES.contains(key));
  }

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    Map<String, Stray> byPath = new LinkedHashMap<>();
    situation.subject().files().stream()
        .flatMap(MisplacedKey::strays)
        .filter(stray -> wouldChange(stray, situation.settings()))
        .forEach(stray -> byPath.putIfAbsent(stray.path, stray));
    Collection<Stray> strays = byPath.values();
    return RuleResult.of(
            new Advice(
                strays.stream()
                    .map(stray -> "`%s` (%s)".formatted(stray.key.text(), stray.key.position()))
                    .collect(
                        Collectors.joining(" or ", "Patroni does not read ", " in that section")),
                strays.stream()
                    .map(stray -> "`%s: %s`".formatted(stray.path, stray.value))
                    .collect(Collectors.joining(" and ", "Set ", " in the dynamic configuration.")),
                "",
                strays.stream().map(stray -> Setting.dynamic(stray.path, stray.value)).toList()))
        .risking("A setting has no effect", true, "the copy ignores the key too")
        .when(!strays.isEmpty());
  }

  /** A stray key is harmless beside the right one, or with the value that is in effect anyway. */
  private static boolean wouldChange(Stray stray, ClusterSettings settings) {
    String used = settings.dynamic(stray.path).orElse("false");
    return settings.written(stray.path).isEmpty()
        && !used.equalsIgnoreCase(stray.value)
        && !(PatroniModes.isTrue(used) && PatroniModes.isTrue(stray.value));
  }

  private static Stream<Stray> strays(UserFile file) {
    return file.patroni().stream()
        .flatMap(patroni -> {
          Map<String, List<String>> known = SectionKeys.of(patroni);
          return Stream.concat(known.keySet().stream(), SectionKeys.parameterSections(patroni))
              .flatMap(section ->
                  SectionKeys.entries(file, section).stream()
                      .filter(entry ->
                          !known.getOrDefault(section, List.of()).contains(entry.key().text())));
        })
        .flatMap(entry ->
            entry.value() instanceof LocatedNode.Scalar value && MisspeltKey.isPlain(value)
                ? home(entry.key().text()).stream()
                    .map(path -> new Stray(entry.key(), path, value.text()))
                : Stream.empty());
  }

  @Override
  public String source() {
    return Sources.DYNAMIC_SETTINGS;
  }
}
