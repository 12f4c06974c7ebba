package dev.ordeal.live.existing;

import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.drill.Drill;
import dev.ordeal.environment.drill.DrillTarget;
import dev.ordeal.environment.plan.DrillFault;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/** A cluster on hosts, with the shell commands that disturb it. */
record HostTarget(ExistingPlan cluster, Path file, DrillCommands commands) implements DrillTarget {

  @Override
  public String name() {
    return cluster.cluster().orElseThrow();
  }

  @Override
  public Duration deadline() {
    return commands.deadline();
  }

  @Override
  public SequencedMap<String, String> facts() {
    SequencedMap<String, String> facts = new LinkedHashMap<>();
    facts.put("identifier", cluster.systemIdentifier().orElse("not recorded"));
    facts.put(
        "members",
        cluster.members().entrySet().stream()
            .map(member -> member.getKey() + " at " + member.getValue().postgresql())
            .collect(Collectors.joining(", ")));
    facts.put("route", cluster.writes().toString());
    return facts;
  }

  @Override
  public List<String> additions() {
    return cluster.restored().stream()
        .map(server ->
            "If a scenario promises `backup-restores`, your command under `existing.restore` is"
                + " run, which replaces the server at "
                + server
                + ". Ordeal calls pg_switch_wal() on the primary before that, and"
                + " pg_create_restore_point() for each step `restore-point`.")
        .toList();
  }

  @Override
  public void requireChecks(List<DrillFault> faults) {
    if (cluster.systemIdentifier().isEmpty()) {
      throw new UnsupportedProject(
          file
              + ":1:1: a drill needs `existing.system-identifier`; add the result of `select"
              + " system_identifier from pg_control_system()`");
    }
    if (commands.storeHealth().isEmpty()
        && (faults.contains(DrillFault.POWER_OFF) || faults.contains(DrillFault.ISOLATE))) {
      throw new UnsupportedProject(
          file
              + ":1:1: `power-off` and `isolate` can take the store's quorum away; list its members"
              + " in `existing.store-health`, or write [] if none runs on these hosts");
    }
    // The check of health explains names that do not resolve, and refuses the drill.
    if (faults.contains(DrillFault.SWITCHOVER) && UnresolvedNames.of(cluster.members()).isEmpty()) {
      cluster.members().values().stream()
          .flatMap(member -> member.restApi().stream())
          .forEach(url -> new PatroniApi(url).requireAccess(PatroniApi.login()));
    }
  }

  @Override
  public boolean wasDrilled() {
    return UndoJournal.knowsDrill(UndoJournal.root(), cluster);
  }

  @Override
  public Drill lock() throws IOException {
    return new HostDrill(cluster, commands);
  }
}
