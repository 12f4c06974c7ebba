package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.ClusterSettings;
import dev.ordeal.assess.advice.Diagnosis;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.promises.Capability;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A node's {@code pg_hba} has no line for replication over the network; {@code all} is not one. */
final class NoReplicationAccess implements AdviceRule {
  private static final Pattern FOR_REPLICATION =
      Pattern.compile(
          "\\s*(include.*|host\\w*\\s+\\S*(replication|@)\\S*\\s+\\S+\\s+(?<from>\\S+).*)");

  @Override
  public Optional<Diagnosis> diagnose(Situation situation) {
    ClusterSettings settings = situation.settings();
    return settings.nodes().stream()
        .filter(_ -> UnreachableNode.hasSeveralHosts(settings) && situation.has(Capability.REPLICA))
        .flatMap(node ->
            // The first of these replaces the whole file, and the last is appended to it.
            Stream.of("postgresql.pg_hba", "bootstrap.dcs.postgresql.pg_hba", "bootstrap.pg_hba")
                .filter(path -> !node.json(path).isEmpty())
                .limit(1)
                .filter(
                    path -> node.json(path).valueStream().noneMatch(NoReplicationAccess::admits))
                .map(node::position))
        .findFirst()
        .map(place ->
            Diagnosis.of(
                    new Advice(
                        "`pg_hba` admits no replication from other hosts (%s)".formatted(place),
                        "Add a `host replication` line for the network of the nodes.",
                        ""))
                .risking(
                    "When that node is the primary, no standby can follow it",
                    true,
                    ConflictingNodes.OWN_ADDRESSES));
  }

  private static boolean admits(JsonNode line) {
    var parts = FOR_REPLICATION.matcher(line.asString(""));
    return parts.matches()
        && !UnreachableNode.LOOPBACK.test(Objects.requireNonNullElse(parts.group("from"), ""));
  }

  @Override
  public String source() {
    return Sources.PG_HBA;
  }
}
