package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.ClusterSettings;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.input.ReportedCluster;
import dev.ordeal.assess.input.UserFile;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The files of two nodes differ in what must be equal, or agree in what must differ. */
final class ConflictingNodes implements AdviceRule {
  static final String OWN_ADDRESSES = "a copy has Ordeal's own addresses, names and logins";

  private static final List<String> UNIQUE =
      List.of("name", "restapi.connect_address", "postgresql.connect_address");
  private static final List<String> SHARED =
      List.of(
          "namespace",
          "postgresql.authentication.replication.username",
          "postgresql.authentication.replication.password",
          "postgresql.authentication.superuser.password",
          "postgresql.authentication.rewind.password");

  /** Names two files that differ in a key, but not the values, which may be secret. */
  static Optional<String> difference(ClusterSettings settings, String path) {
    return pair(settings, path, (one, other) -> !one.equals(other))
        .map(files -> "`%s` differs between %s".formatted(path, files));
  }

  private static Optional<String> pair(
      ClusterSettings settings, String path, BiFunction<String, String, Boolean> test) {
    List<UserFile> nodes = settings.nodes();
    for (int i = 1; i < nodes.size(); i++) {
      for (UserFile earlier : nodes.subList(0, i)) {
        Optional<String> one = value(settings, earlier, path);
        Optional<String> other = value(settings, nodes.get(i), path);
        if (one.isPresent() && other.isPresent() && test.apply(one.get(), other.get())) {
          return Optional.of(earlier.path() + " and " + nodes.get(i).path());
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Empty for a placeholder, and for the logins of a member without a file. Patroni ignores the
   * slashes around a namespace.
   */
  private static Optional<String> value(ClusterSettings settings, UserFile node, String path) {
    return settings
        .local(node, path)
        .filter(
            text -> !text.startsWith("$") && (UNIQUE.contains(path) || !ReportedCluster.made(node)))
        .map(text -> path.equals("namespace") ? text.replaceAll("^/+|/+$", "") : text);
  }

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    ClusterSettings settings = situation.settings();
    return Stream.concat(
            UNIQUE.stream()
                .flatMap(path ->
                    pair(settings, path, String::equals).stream()
                        .map(files ->
                            new Advice(
                                "%s have the same `%s`".formatted(files, path),
                                "Give each node its own.",
                                ""))),
            SHARED.stream()
                .flatMap(path -> difference(settings, path).stream())
                .map(cause -> new Advice(cause, "Give all nodes the same.", "")))
        .findFirst()
        .map(advice ->
            RuleResult.of(advice)
                .risking(
                    "A node cannot join the cluster, or follow a new primary",
                    true,
                    OWN_ADDRESSES));
  }

  @Override
  public String source() {
    return Sources.LOCAL_SETTINGS;
  }
}
