package dev.ordeal.cli.options;

import dev.ordeal.trials.StoreChoice;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that replaces the store of an environment. */
public final class StoreOption {
  static final String ABOUT =
      "Store: etcd, zookeeper or consul (default: the environment's store). Append `:default` for"
          + " the product's own timers instead of Ordeal's short ones.";

  @Option(names = StoreChoice.OPTION, paramLabel = "STORE", description = ABOUT)
  private @Nullable String store;

  /** As on the command line; empty for the environment's own. */
  public Optional<String> text() {
    return Optional.ofNullable(store);
  }
}
