package dev.ordeal.host;

import static dev.ordeal.terminal.TextTable.text;

import dev.ordeal.engine.InteractiveSession.InForce;
import dev.ordeal.terminal.EventText;
import dev.ordeal.terminal.TextTable;
import dev.ordeal.world.DurationText;
import java.util.List;

/** Lists the active faults. */
final class ActiveFaultsText {
  private ActiveFaultsText() {}

  static List<String> of(List<InForce> all) {
    if (all.isEmpty()) {
      return List.of("no active faults");
    }
    return TextTable.plain(
        all,
        List.of(
            text("fault", InForce::fault),
            text("target", each -> EventText.targets(each.targets())),
            text("method", InForce::means),
            text("active for", each -> DurationText.seconds(each.age()))));
  }
}
