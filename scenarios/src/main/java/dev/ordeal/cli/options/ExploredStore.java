package dev.ordeal.cli.options;

import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.trials.StoreChoice;
import dev.ordeal.yaml.Problems;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --store} of the commands that generate schedules. */
public final class ExploredStore {
  @Option(
      names = StoreChoice.OPTION,
      paramLabel = "STORE",
      description =
          "Store: etcd, zookeeper or consul (default: etcd). `replay` needs the same as `explore`.")
  private @Nullable String store;

  /** The chosen store; empty without the option, or with an error added if it is invalid. */
  public Optional<StoreKind> read(List<String> errors) {
    var problems = new Problems();
    Optional<StoreChoice> choice =
        Optional.ofNullable(store).flatMap(text -> StoreChoice.read(text, problems));
    InputErrors.addAll(problems, errors);
    if (choice.filter(StoreChoice::hasProductTimers).isPresent()) {
      errors.add(
          "%s: `:default` cannot be explored, because the bounds of generated schedules assume the short timeouts that Ordeal gives the store; use `%s`"
              .formatted(StoreChoice.OPTION, choice.get().kind().product()));
      return Optional.empty();
    }
    return choice.map(StoreChoice::kind);
  }
}
