package dev.ordeal.environment.plan;

import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Form;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Values;
import java.util.List;
import java.util.Optional;

/** The versions that an environment asks for; where one is empty, that of the usual image runs. */
public record Versions(
    Optional<Integer> postgresql, Optional<String> etcd, Optional<String> patroni) {
  /** Asks for none. */
  public static final Versions USUAL =
      new Versions(Optional.empty(), Optional.empty(), Optional.empty());

  /** As in {@code docker/versions.env}. */
  public static final int USUAL_POSTGRESQL = 17;

  public static final String USUAL_PATRONI = "4.1.6";

  private static final String PATRONI_RELEASES = "[3-9]\\.\\d{1,3}\\.\\d{1,3}";

  private static final Field<Integer> POSTGRESQL =
      Field.optional(
          "postgresql",
          version("a major version of PostgreSQL", "1[4-8]", "use 14, 15, 16, 17 or 18")
              .map(Integer::valueOf),
          "The major version of PostgreSQL.");
  private static final Field<String> ETCD =
      Field.optional(
          "etcd",
          version("a minor version of etcd", "3\\.[56]", "use 3.5 or 3.6"),
          "The minor version of etcd.");
  private static final Field<String> PATRONI =
      Field.optional(
          "patroni",
          version(
              "a release of Patroni 3 or later",
              PATRONI_RELEASES,
              "write all three numbers, such as 4.0.5"),
          "The release of Patroni.");

  static final Field<Values> VERSIONS =
      Field.optional(
          "versions",
          Form.of("`versions`", POSTGRESQL, ETCD, PATRONI).partly(),
          "Other versions than those of Ordeal's images; they are built on first use.");

  private static Shape<String> version(String what, String pattern, String hint) {
    return Scalars.scalar(
        what,
        Shape.schema("type", List.of("string", "number")),
        hint,
        text -> Optional.of(text).filter(_ -> text.matches(pattern)));
  }

  public static boolean canRunPatroni(String release) {
    return release.matches(PATRONI_RELEASES);
  }

  Versions changedBy(Values values) {
    return new Versions(
        values.get(POSTGRESQL).or(() -> postgresql),
        values.get(ETCD).or(() -> etcd),
        values.get(PATRONI).or(() -> patroni));
  }

  /** The version that applies to a store of this kind. */
  public Optional<String> of(StoreKind store) {
    return etcd.filter(_ -> store == StoreKind.ETCD);
  }

  /** Notes the versions of programs that {@code plan} does not run. */
  void noteUnused(EnvironmentPlan plan, Problems problems) {
    if (etcd.isPresent() && of(plan.store().kind()).isEmpty()) {
      problems.note("`versions.etcd` has no effect: the store is " + plan.store().kind().title());
    }
    if (patroni.isPresent()
        && plan.nodes().stream()
            .noneMatch(node -> plan.agent().kindOf(node) == AgentPlan.Kind.PATRONI)) {
      problems.note(
          "`versions.patroni` has no effect unless Patroni is the agent; set `agent: { kind:"
              + " patroni }`, or pass --agent patroni");
    }
    if (patroni.filter(version -> version.startsWith("3.")).isPresent()
        && plan.replication().mode() == Replication.Mode.QUORUM) {
      problems.note(
          "Patroni has quorum mode only since 4.0.0; an older release does not replicate in that"
              + " mode");
    }
  }
}
