package dev.ordeal.cli.options;

import dev.ordeal.trials.TrialSet;
import java.util.List;
import picocli.CommandLine.Option;

/** The choice between a new cluster for each trial and the same one for all. */
public final class ClusterOption {
  private static final String OPTION = "--same-cluster";

  @Option(
      names = OPTION,
      description = {
        "Reuses the previous trial's cluster once it is healthy and skips the warm-up, which saves"
            + " about 40%% of the time. A new cluster is created after 20 trials, and after a"
            + " trial that broke a promise, was inconclusive or changed settings."
      })
  private boolean isSame;

  public boolean isSame() {
    return isSame;
  }

  /** Adds an error if the choice has no effect on {@code sets}. */
  public void check(List<TrialSet> sets, List<String> errors) {
    if (isSame && sets.stream().anyMatch(set -> set.delays().isPresent())) {
      errors.add(OPTION + " is not supported in simulation; omit it, or use --world containers");
    }
  }
}
