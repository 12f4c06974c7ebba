package dev.ordeal.host;

import com.github.freva.asciitable.AsciiTable;
import com.github.freva.asciitable.Column;
import com.github.freva.asciitable.ColumnData;
import com.github.freva.asciitable.HorizontalAlign;
import dev.ordeal.engine.InteractiveSession.InForce;
import dev.ordeal.terminal.EventText;
import dev.ordeal.terminal.TextTable;
import dev.ordeal.world.DurationText;
import java.util.List;
import java.util.function.Function;

/** Lists the active faults. */
final class ActiveFaultsText {
  private ActiveFaultsText() {}

  static List<String> of(List<InForce> all) {
    if (all.isEmpty()) {
      return List.of("no active faults");
    }
    return TextTable.of(
            AsciiTable.NO_BORDERS,
            all,
            List.of(
                left("fault", InForce::fault),
                left("target", each -> EventText.targets(each.targets())),
                left("method", InForce::means),
                left("active for", each -> DurationText.seconds(each.age()))))
        .lines()
        .map(line -> " " + line.stripTrailing())
        .toList();
  }

  private static ColumnData<InForce> left(String header, Function<InForce, String> cell) {
    return new Column()
        .header(header)
        .headerAlign(HorizontalAlign.LEFT)
        .dataAlign(HorizontalAlign.LEFT)
        .with(cell);
  }
}
