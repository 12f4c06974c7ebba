package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.assess.input.UserFile;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Suggestion;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Patroni ignores a key that it does not know, so the key that was meant keeps its default. */
final class MisspeltKey implements AdviceRule {
  private record Typo(UserFile file, String section, LocatedNode.Entry entry, String meant) {
    String path(String key) {
      return section.isEmpty() ? key : section + "." + key;
    }

    String written() {
      return entry.key().text();
    }
  }

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    // Once a cluster runs, `bootstrap` has no effect.
    boolean isRunning =
        !UserFile.ofKind(situation.subject().files(), UserFile.Kind.DYNAMIC).isEmpty();
    List<Typo> all =
        situation.subject().files().stream()
            .flatMap(MisspeltKey::typos)
            .filter(typo -> !isRunning || !typo.section.startsWith("bootstrap"))
            .toList();
    Map<String, Typo> byKey = new LinkedHashMap<>();
    all.forEach(typo -> byKey.putIfAbsent(typo.path(typo.written()), typo));
    Collection<Typo> typos = byKey.values();
    return RuleResult.of(
            new Advice(
                typos.stream()
                    .map(typo -> "`%s` (%s)".formatted(typo.written(), typo.entry.key().position()))
                    .collect(Collectors.joining(" or ", "Patroni does not know ", "")),
                typos.stream()
                    .map(typo -> "`%s`".formatted(typo.meant))
                    .collect(Collectors.joining(" and ", "Write ", ".")),
                "",
                typos.stream().flatMap(MisspeltKey::settings).toList()))
        .risking("A setting has no effect", true, "the copy ignores the key too")
        .when(!typos.isEmpty());
  }

  private static Stream<Typo> typos(UserFile file) {
    return file.patroni().stream()
        .flatMap(patroni ->
            Stream.concat(
                SectionKeys.of(patroni).entrySet().stream()
                    .flatMap(each ->
                        typos(
                            file,
                            each.getKey(),
                            each.getValue(),
                            each.getKey().equals("tags") ? 2 : Integer.MAX_VALUE)),
                SectionKeys.parameterSections(patroni)
                    .flatMap(section -> typos(file, section, SectionKeys.PARAMETERS, 2))));
  }

  /**
   * A section with a {@code command} is a method to create replicas, which can have any name.
   *
   * @param edits few where other keys are legal too, as among tags and parameters
   */
  private static Stream<Typo> typos(UserFile file, String section, List<String> known, int edits) {
    List<LocatedNode.Entry> entries = SectionKeys.entries(file, section);
    List<String> present = entries.stream().map(entry -> entry.key().text()).toList();
    return entries.stream()
        .filter(
            entry -> !known.contains(entry.key().text()) && entry.value().at("command").isEmpty())
        .filter(entry -> !MisplacedKey.belongsElsewhere(entry.key().text()))
        .flatMap(entry ->
            Suggestion.nearest(entry.key().text(), known)
                .filter(meant -> !present.contains(meant))
                .filter(meant -> Suggestion.distance(entry.key().text(), meant) <= edits)
                .filter(meant ->
                    !section.endsWith("parameters") || !meant.equalsIgnoreCase(entry.key().text()))
                .filter(meant -> !meant.equals("no" + entry.key().text()))
                .map(meant -> new Typo(file, section, entry, meant))
                .stream());
  }

  /** The value too, so that the other rules see the cluster as it was meant. */
  private static Stream<Setting> settings(Typo typo) {
    String path = typo.path(typo.meant);
    boolean isDynamic =
        typo.file.kind() == UserFile.Kind.DYNAMIC || path.startsWith("bootstrap.dcs.");
    return Stream.concat(
        Stream.of(Setting.rename(typo.path(typo.written()), typo.meant)),
        isDynamic && typo.entry.value() instanceof LocatedNode.Scalar value && isPlain(value)
            ? Stream.of(Setting.dynamic(path.replaceFirst("^bootstrap\\.dcs\\.", ""), value.text()))
            : Stream.empty());
  }

  /** Other values may be secrets. */
  static boolean isPlain(LocatedNode.Scalar value) {
    return value.text().matches("(?i)-?\\d{1,15}\\s?[a-z]{0,3}|true|false|on|off|quorum|local");
  }

  @Override
  public String source() {
    return Sources.DYNAMIC_SETTINGS;
  }
}
