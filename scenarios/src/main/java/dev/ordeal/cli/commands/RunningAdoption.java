package dev.ordeal.cli.commands;

import dev.ordeal.cli.options.KubernetesOptions;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.live.existing.ClusterDescription;
import dev.ordeal.live.existing.PatroniApi;
import dev.ordeal.live.kubernetes.ClusterAddress;
import dev.ordeal.live.kubernetes.ClusterDiscovery;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The part of {@code adopt} for clusters that already run. */
final class RunningAdoption {
  @Option(
      names = "--writes",
      paramLabel = "URL",
      description =
          "For a cluster that already runs: the clients' URL (default: the list of its nodes).")
  private @Nullable String writes;

  @Mixin private KubernetesOptions kubernetes = new KubernetesOptions();

  @Option(
      names = "--allow",
      split = ",",
      paramLabel = "FAULT",
      description =
          "On Kubernetes: the faults to switch on, or `all` for those that need no command of"
              + " yours.")
  private List<String> allowed = List.of();

  /**
   * The text of an environment file.
   *
   * @param remarks lines for the user
   * @param advice what to do before a drill
   * @param options those of the first {@code assess}
   */
  record Described(String text, List<String> remarks, String advice, List<String> options) {}

  static boolean isMeant(String argument) {
    return argument.matches("https?:/.*") || ClusterAddress.isMeant(argument);
  }

  /** Notes the options that do not suit the argument. */
  void check(String argument, List<String> errors) {
    if (writes != null && !argument.matches("https?:/.*")) {
      errors.add("--writes is only for a cluster that already runs; give the URL of Patroni");
    }
    if (!ClusterAddress.isMeant(argument)) {
      kubernetes.requireAbsent(errors);
      if (!allowed.isEmpty()) {
        errors.add("--allow is only for Kubernetes; switch the faults on in the file");
      }
    }
  }

  Described describe(String argument) {
    return ClusterAddress.isMeant(argument)
        ? ofPods(kubernetes.discover(argument))
        : ofHosts(ClusterDescription.of(new PatroniApi(argument)));
  }

  private Described ofHosts(ClusterDescription cluster) {
    return new Described(
        cluster.forDrills(Optional.ofNullable(writes)),
        Stream.concat(
                cluster.notes().stream().map(note -> "note: " + note),
                cluster.warningForDrills().stream().map(warning -> "warning: " + warning))
            .toList(),
        ", with every fault switched off. Check `writes`, allow some faults, and see the plan:",
        List.of("--quick"));
  }

  private Described ofPods(ClusterDiscovery cluster) {
    List<String> possible = cluster.builtIn().stream().map(DrillFault::word).toList();
    for (String word : allowed) {
      if (!word.equals("all") && !possible.contains(word)) {
        throw new UnsupportedProject(
            "--allow: `%s` cannot be switched on here; use all, or some of %s"
                .formatted(word, String.join(", ", possible)));
      }
    }
    return new Described(
        cluster.forDrills(
            cluster.builtIn().stream()
                .filter(fault -> allowed.contains("all") || allowed.contains(fault.word()))
                .toList()),
        List.of(),
        allowed.isEmpty()
            ? ", with every fault switched off. Allow some faults, and see the plan:"
            : ". See the plan of a drill:",
        List.of());
  }
}
