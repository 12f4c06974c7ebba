package dev.ordeal.cli.options;

import dev.ordeal.certificate.SigningKey;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The user's consent to a drill on a cluster that already runs. */
public class DrillOptions {
  @Option(
      names = "--confirm",
      paramLabel = "CLUSTER",
      description =
          "The name of a cluster that already runs. Without it, a drill only prints its plan.")
  private @Nullable String confirmed;

  @Option(
      names = "--confirm-data-loss",
      paramLabel = "CLUSTER",
      description =
          "The same name again, to allow a drill that is built to lose commits of your own"
              + " clients.")
  private @Nullable String lossConfirmed;

  public Optional<String> lossConfirmed() {
    return Optional.ofNullable(lossConfirmed);
  }

  /** Also signs a record of the drill. */
  public static final class Recorded extends DrillOptions {
    @Option(
        names = "--key",
        paramLabel = "FILE",
        description =
            "Private key for signing the record of a drill; created if missing (default: that of"
                + " `certify`).")
    private Path key = SigningKey.usualFile();

    @Override
    public Optional<SigningKey> key() {
      return Optional.of(SigningKey.at(key));
    }
  }

  public Optional<String> confirmed() {
    return Optional.ofNullable(confirmed);
  }

  /** Empty if the command signs something else. */
  public Optional<SigningKey> key() {
    return Optional.empty();
  }
}
