package dev.ordeal.assess.rules;

import com.google.common.net.HostAndPort;
import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.ClusterSettings;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.input.ReportedCluster;
import dev.ordeal.assess.input.UserFile;
import dev.ordeal.environment.configuration.WrittenAddress;
import dev.ordeal.promises.Capability;
import java.util.List;
import java.util.Optional;

/** A node's {@code pg_hba} does not let another node replicate from it, or rewind. */
final class NoReplicationAccess implements AdviceRule {
  private static final String LOGINS = "postgresql.authentication.";

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    ClusterSettings settings = situation.settings();
    // A running cluster has its own dynamic `pg_hba`.
    boolean areLinesKnown =
        UserFile.ofKind(situation.subject().files(), UserFile.Kind.DYNAMIC).isEmpty();
    return settings.nodes().stream()
        .filter(node -> !ReportedCluster.made(node))
        .filter(node -> areLinesKnown || node.at("postgresql.pg_hba").isPresent())
        .filter(_ -> UnreachableNode.hasSeveralHosts(settings) && situation.has(Capability.REPLICA))
        .flatMap(
            node -> HbaLines.of(node).flatMap(lines -> refusal(node, lines, settings)).stream())
        .findFirst()
        .map(advice ->
            RuleResult.of(advice)
                .risking(
                    "After a failover, a node cannot follow the new primary",
                    true,
                    ConflictingNodes.OWN_ADDRESSES));
  }

  private static Optional<Advice> refusal(UserFile node, HbaLines lines, ClusterSettings settings) {
    Optional<String> replicator = user(node, settings, "replication");
    Optional<String> rewinder =
        user(node, settings, "rewind").or(() -> user(node, settings, "superuser"));
    List<String> peers =
        settings.nodes().stream()
            .flatMap(other -> host(other, settings).stream())
            .filter(host -> !host(node, settings).equals(Optional.of(host)))
            .toList();
    for (String peer : peers.isEmpty() ? List.of("other hosts") : peers) {
      if (!lines.admit(HbaLines.REPLICATION, replicator, peer)) {
        return advice(lines, "replication", peer, "replication " + replicator.orElse("USER"));
      }
      String database = settings.local(node, "postgresql.database").orElse("postgres");
      if (settings.isOn(NoRewind.KEY)
          && rewinder.isPresent()
          && !lines.admit(database, rewinder, peer)) {
        return advice(lines, "`pg_rewind`", peer, database + " " + rewinder.get());
      }
    }
    return Optional.empty();
  }

  private static Optional<Advice> advice(HbaLines lines, String what, String peer, String words) {
    return Optional.of(
        new Advice(
            "`pg_hba` (%s) admits no %s from %s".formatted(lines.place(), what, peer),
            "Add a line `host %s` for the addresses of all nodes.".formatted(words),
            ""));
  }

  private static Optional<String> user(UserFile node, ClusterSettings settings, String login) {
    return settings
        .local(node, LOGINS + login + ".username")
        .filter(name -> name.matches("[\\w-]+"));
  }

  private static Optional<String> host(UserFile node, ClusterSettings settings) {
    return settings
        .local(node, "postgresql.connect_address")
        .flatMap(WrittenAddress::parse)
        .map(HostAndPort::getHost);
  }

  @Override
  public String source() {
    return Sources.PG_HBA;
  }
}
