package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.replication.ReplicationSources;
import java.util.Optional;

/** Contract, sections 4.1 (6), 7.1 and 7.2. */
final class DataDirectoryEmpty extends Rule {
  DataDirectoryEmpty() {
    super(
        "data-directory-empty",
        "A node without data, or with what a copy or a rewind has left that was broken off,"
            + " releases the key and makes a cluster or copies one, in the first node of a standby"
            + " cluster from the remote primary.");
  }

  @Override
  Optional<Decision> evaluate(Observation seen) {
    if (!seen.server().isWithoutData() || !seen.server().isDown()) {
      return Optional.empty();
    }
    if (seen.isNamedLeader()) {
      return decide(
          "released leader key voluntarily as data dir empty and currently leader",
          new Action.ReleaseLeaderKey());
    }
    if (seen.settings().paused()) {
      return decide(
          isUnfinished(seen)
              ? "PAUSE: data directory is what a copy that was broken off has left"
              : "PAUSE: data directory is empty");
    }
    Optional<Member> leader = seen.otherLeader();
    if (leader.isPresent()) {
      return copy(seen, leader.get());
    }
    return seen.store().initialize().isPresent() ? waiting(seen) : make(seen);
  }

  private static boolean isUnfinished(Observation seen) {
    return seen.server().data().directory() == Server.DataDirectory.UNFINISHED;
  }

  private Optional<Decision> copy(Observation seen, Member leader) {
    Member source = ReplicationSources.cloneFrom(seen).orElse(leader);
    if (!source.hasAddress()) {
      return decide("trying to bootstrap from leader; its address is not known yet");
    }
    return decide(
        source.name().equals(leader.name())
            ? "trying to bootstrap from leader '" + leader.name() + "'"
            : "trying to bootstrap from replica '" + source.name() + "'",
        new Action.Clone(source, ReplicationSources.upstream(seen)));
  }

  private Optional<Decision> waiting(Observation seen) {
    return seen.store().initialize().filter(String::isEmpty).isPresent()
        ? decide("waiting for leader to bootstrap")
        : restore(seen).or(() -> decide("waiting for a leader to copy from"));
  }

  /** Uses a replica creation method that needs no leader, if configured (contract, section 7.2). */
  private Optional<Decision> restore(Observation seen) {
    return seen.wanted().restore() && !seen.isStandbyCluster()
        ? decide(
            "trying to bootstrap (without leader)",
            new Action.Clone(Member.unknown("a backup"), ReplicationSources.upstream(seen)))
        : Optional.empty();
  }

  private Optional<Decision> make(Observation seen) {
    if (!seen.wanted().bootstrap() || seen.tags().noFailover()) {
      return restore(seen).or(() -> decide("waiting for leader to bootstrap"));
    }
    if (seen.node().watchdogFailed()) {
      return decide("waiting: a new cluster needs the watchdog device, which cannot be used");
    }
    if (seen.lease().id().isEmpty()) {
      // Claiming the bootstrap excludes all other members, so this one must be able to take the
      // key.
      return decide("waiting for a lease before a new cluster is made");
    }
    if (isUnfinished(seen) && seen.settings().standbyCluster().isEmpty()) {
      return decide("waiting for a leader to copy from; what is here was broken off");
    }
    return seen.settings()
        .standbyCluster()
        .flatMap(remote ->
            decide(
                "trying to bootstrap a new standby leader",
                new Action.CreateInitialize(""),
                new Action.BootstrapFromRemote(remote)))
        .or(() ->
            decide(
                "trying to bootstrap a new cluster",
                new Action.CreateInitialize(""),
                new Action.Bootstrap()));
  }
}
