package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.cycle.LivenessProbe;
import dev.ordeal.agent.policy.model.StandbyName;
import dev.ordeal.world.Moment;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Combines the WAL senders of each standby: the one that streams and the one that it probes. Pure.
 */
public final class StandbyActivity {
  private StandbyActivity() {}

  /** A standby that streams without a probe cannot vote, so it always counts as active. */
  public static Map<String, String> of(List<LocalQueries.SenderActivity> senders, Moment now) {
    Map<String, String> byStandby = new TreeMap<>();
    Set<String> probing = new TreeSet<>();
    for (LocalQueries.SenderActivity sender : senders) {
      String name =
          StandbyName.unmarked(sender.name())
              .toLowerCase(Locale.ROOT)
              .replace(LivenessProbe.SUFFIX, "");
      byStandby.merge(name, sender.last(), String::concat);
      if (sender.name().endsWith(LivenessProbe.SUFFIX)) {
        probing.add(name);
      }
    }
    byStandby.replaceAll(
        (name, last) -> probing.contains(name) ? last : Long.toString(now.nanos()));
    return byStandby;
  }
}
