package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.input.Setting;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Without {@code fsync} or {@code full_page_writes}, a power loss can corrupt a node's data. */
final class UnsafeDurability implements AdviceRule {
  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    List<String> off =
        Stream.of("fsync", "full_page_writes").filter(situation.settings()::isOff).toList();
    String names = String.join("` and `", off);
    return RuleResult.of(
            new Advice(
                "`%s` %s off".formatted(names, off.size() == 1 ? "is" : "are"),
                "Turn `%s` on. `pg_rewind` also needs `full_page_writes`.".formatted(names),
                "More writes to the disk.",
                off.stream()
                    .map(name -> Setting.dynamic("postgresql.parameters." + name, "on"))
                    .toList()))
        .risking(
            "When a node loses power, its data can be lost or corrupted",
            true,
            "the disks of a copy keep all that was written")
        .explaining(
            finding -> off.contains("full_page_writes") && finding.harm() == Harm.NOT_RECOVERED)
        .when(!off.isEmpty());
  }

  @Override
  public String source() {
    return Sources.WAL;
  }
}
