package dev.ordeal.live.kubernetes;

import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.drill.Drill;
import dev.ordeal.environment.drill.DrillTarget;
import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.live.existing.UndoJournal;
import dev.ordeal.yaml.Quantity;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** A cluster on Kubernetes, with the means to disturb it. */
record PodTarget(KubernetesPlan cluster, JobSettings settings) implements DrillTarget {
  @Override
  public String name() {
    return cluster.address().name();
  }

  @Override
  public Duration deadline() {
    return settings.deadline();
  }

  @Override
  public String risk(DrillFault fault) {
    if (settings.own().containsKey(fault) && fault == DrillFault.ISOLATE) {
      return "your command cuts a Kubernetes node off with all its pods, also those of others;"
          + " commits that no replica has are lost"
          + endByTimer();
    }
    return PodRisks.of(fault)
        + settings
            .operator()
            .filter(_ -> fault == DrillFault.STOP_OPERATOR)
            .map(name -> "; its Deployment is " + name)
            .orElse("")
        + (PodRisks.isMomentary(fault)
            ? ""
            : DeadlineUndo.ends(fault) || settings.own().containsKey(fault)
                ? endByTimer()
                : latestEnd());
  }

  private String endByTimer() {
    return " (a timer on this machine ends it after "
        + Quantity.text(deadline())
        + " at the latest)";
  }

  @Override
  public List<String> additions() {
    return List.of(
        "The cluster is %s. Each run creates a Job there from the image %s, and removes it."
            .formatted(cluster.address().text(), settings.image()));
  }

  @Override
  public SequencedMap<String, String> facts() {
    SequencedMap<String, String> facts = new LinkedHashMap<>();
    facts.put("identifier", cluster.systemIdentifier().orElse("not recorded"));
    facts.put("address", cluster.address().text());
    facts.put("members", String.join(", ", cluster.members()));
    facts.put("route", cluster.writes().toString());
    return facts;
  }

  @Override
  public void requireChecks(List<DrillFault> faults) {
    if (cluster.systemIdentifier().isEmpty()) {
      throw new UnsupportedProject(
          settings.file()
              + ":1:1: a drill needs `kubernetes.system-identifier`; add the result of `select"
              + " system_identifier from pg_control_system()`");
    }
    try (var api = new ApiServer(cluster.address())) {
      PodCluster found = PodCluster.of(api, cluster);
      for (DrillFault fault :
          faults.stream().distinct().filter(each -> !settings.own().containsKey(each)).toList()) {
        Optional<String> refusal = ApiServer.orRefuse(() -> refusal(found, fault));
        if (refusal.isPresent()) {
          throw new UnsupportedProject(
              "`%s` is refused: %s; nothing was changed".formatted(fault.word(), refusal.get()));
        }
      }
    }
  }

  private Optional<String> refusal(PodCluster found, DrillFault fault) throws IOException {
    return fault.isOperation()
        ? new PodOperations(found, cluster, settings, Optional::empty).refusal(fault)
        : PodFault.builtIn(
                fault, found, settings, settings.operator().orElse(""), Pod::new, Optional::empty)
            .refusal();
  }

  private Path folder() {
    return UndoJournal.root()
        .resolve(
            "drill-kubernetes-%s-%s-%s"
                .formatted(
                    cluster.address().namespace(), name(), cluster.systemIdentifier().orElse("")));
  }

  @Override
  public boolean wasDrilled() {
    return Files.isDirectory(folder());
  }

  @Override
  public Drill lock() throws IOException {
    return new PodDrill(
        cluster,
        settings,
        UndoJournal.open(folder())
            .orElseThrow(() ->
                new UnsupportedProject(
                    "another drill of `" + name() + "` is running; wait for its end")));
  }
}
