package dev.ordeal.cli.options;

import dev.ordeal.assess.input.ClusterFacts;
import dev.ordeal.terminal.TerminalText;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code assess} that state what the configuration files need not settle. */
public final class FactOptions {
  @Option(
      names = "--patroni-version",
      paramLabel = "VERSION",
      description = "Your release of Patroni, such as 3.3.2.")
  private @Nullable String patroniVersion;

  @Option(
      names = "--postgresql-version",
      paramLabel = "N",
      description = "Your major version of PostgreSQL, such as 16.")
  private @Nullable String postgresqlVersion;

  @Option(
      names = "--store-members",
      paramLabel = "N",
      description = "The number of voting members of your store.")
  private @Nullable String storeMembers;

  @Option(
      names = "--proxies",
      paramLabel = "N",
      description = "The number of HAProxy instances that clients can use.")
  private @Nullable String proxies;

  @Option(
      names = "--watchdog",
      paramLabel = "yes|no",
      description = "Whether each node has a watchdog device that Patroni uses.")
  private @Nullable String watchdog;

  @Option(
      names = "--data-checksums",
      paramLabel = "yes|no",
      description = "Whether `SHOW data_checksums` prints on.")
  private @Nullable String dataChecksums;

  @Option(
      names = "--pooler",
      paramLabel = "yes|no",
      description = "Whether HAProxy leads to PgBouncer on each node.")
  private @Nullable String pooler;

  /** The same for the same options. */
  public String identity() {
    return Arrays.asList(
            patroniVersion,
            postgresqlVersion,
            storeMembers,
            proxies,
            watchdog,
            dataChecksums,
            pooler)
        .toString();
  }

  /** An invalid value is unknown, and adds a line to {@code errors}. */
  public ClusterFacts facts(List<String> errors) {
    return new ClusterFacts(
        matching(
            "--patroni-version",
            patroniVersion,
            "[1-9](\\.(0|[1-9]\\d{0,2})){2}",
            "all three numbers that `patroni --version` prints, such as 3.3.2",
            errors),
        matching(
                "--postgresql-version",
                postgresqlVersion,
                "[12]\\d",
                "a major version from 10, such as 16",
                errors)
            .map(Integer::valueOf),
        count("--store-members", storeMembers, errors),
        count("--proxies", proxies, errors),
        answer("--watchdog", watchdog, errors),
        answer("--data-checksums", dataChecksums, errors),
        answer("--pooler", pooler, errors));
  }

  private static Optional<Integer> count(
      String option, @Nullable String text, List<String> errors) {
    return matching(option, text, "[1-9]", "1 to 9", errors).map(Integer::valueOf);
  }

  private static Optional<Boolean> answer(
      String option, @Nullable String text, List<String> errors) {
    return matching(option, text, "yes|no", "yes or no", errors).map("yes"::equals);
  }

  private static Optional<String> matching(
      String option, @Nullable String text, String pattern, String hint, List<String> errors) {
    if (text != null && !text.matches(pattern)) {
      errors.add("%s: invalid value `%s`; use %s".formatted(option, TerminalText.line(text), hint));
      return Optional.empty();
    }
    return Optional.ofNullable(text);
  }
}
