package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.replication.ReplicationSources;
import dev.ordeal.agent.policy.synchronous.SynchronousStandbyExit;
import java.util.Optional;
import java.util.stream.Stream;

final class DataDirectoryEmpty extends Rule {
  DataDirectoryEmpty() {
    super(
        "data-directory-empty",
        "If the data directory is empty or left over from an interrupted clone or rewind, release"
            + " the leader key, then bootstrap a new cluster or clone a member. The first node of a"
            + " standby cluster clones the remote primary.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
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
              ? "PAUSE: data directory is incomplete after an interrupted clone or rewind; resume"
                  + " the cluster to reinitialize it"
              : "PAUSE: data directory is empty");
    }
    Optional<Member> leader = seen.otherLeader();
    if (leader.isPresent()) {
      return copy(seen, leader.get());
    }
    return seen.store().initialize().isPresent() && !hasClaimed(seen) ? waiting(seen) : make(seen);
  }

  /** The claim may have come from a request that timed out, or from before a restart. */
  private static boolean hasClaimed(Observation seen) {
    return seen.store().bootstrapping().filter(seen.me()::equals).isPresent();
  }

  private static boolean isUnfinished(Observation seen) {
    return seen.server().data().directory() == Server.DataDirectory.UNFINISHED;
  }

  private Optional<Decision> copy(Observation seen, Member leader) {
    if (SynchronousStandbyExit.delaysCopy(seen)) {
      return decide("waiting to bootstrap until this node is no longer a synchronous standby");
    }
    Action.Clone copy = Reinitialization.copyOfAnyMember(seen, leader);
    Member source = copy.source();
    if (!source.hasAddress()) {
      return decide("waiting to bootstrap from leader: it has not published its address yet");
    }
    return decide(
        source.name().equals(leader.name())
            ? "trying to bootstrap from leader '" + leader.name() + "'"
            : "trying to bootstrap from replica '" + source.name() + "'",
        copy);
  }

  private Optional<Decision> waiting(Observation seen) {
    return seen.store().initialize().filter(String::isEmpty).isPresent()
        ? decide("waiting for leader to bootstrap")
        : restore(seen).or(() -> decide("waiting for a leader to clone from"));
  }

  /** Uses a replica creation method that needs no leader, if configured. */
  private Optional<Decision> restore(Observation seen) {
    if (!seen.wanted().restore() || seen.isStandbyCluster()) {
      return Optional.empty();
    }
    SyncState sync = seen.store().sync();
    // A leader without standbys was the only node with its commits, so there is none to wait for.
    return seen.settings().isSynchronous() && sync.names(seen.me()) && !sync.standbys().isEmpty()
        ? decide(
            "waiting for a leader: a backup may lack commits that /sync in the DCS takes this node"
                + " to have; delete that key to restore it anyway")
        : decide(
            "trying to bootstrap (without leader)",
            new Action.Clone(Member.unknown("a backup"), ReplicationSources.upstream(seen)));
  }

  private Optional<Decision> make(Observation seen) {
    if (!seen.wanted().bootstrap() || seen.tags().noFailover()) {
      return restore(seen).or(() -> decide("waiting for leader to bootstrap"));
    }
    Optional<String> running = memberWithData(seen);
    if (running.isPresent()) {
      return decide(
          "not bootstrapping a new cluster: "
              + running.get()
              + " runs with the data of an existing one; stop it if you want a new cluster");
    }
    if (seen.node().watchdogFailed()) {
      return decide(
          "cannot bootstrap a new cluster: the watchdog is required but not usable; check the"
              + " watchdog device");
    }
    if (seen.lease().id().isEmpty()) {
      // Claiming the bootstrap excludes all other members, so this one must be able to take the
      // key.
      return decide("waiting for a DCS lease before bootstrapping a new cluster");
    }
    if (isUnfinished(seen) && seen.settings().standbyCluster().isEmpty()) {
      return decide(
          "waiting for a leader to clone from: the data directory is incomplete after an"
              + " interrupted clone or rewind");
    }
    return seen.settings()
        .standbyCluster()
        .flatMap(remote ->
            bootstrap(seen, "a new standby leader", new Action.BootstrapFromRemote(remote)))
        .or(() -> bootstrap(seen, "a new cluster", new Action.Bootstrap()));
  }

  /** The keys may only have been lost, and that member's own key with them. */
  private static Optional<String> memberWithData(Observation seen) {
    return Stream.concat(
            seen.store().membersBut(seen.me()).stream().filter(Member::isRunning).map(Member::name),
            seen.answers().stream()
                .filter(answer -> answer.primary() || answer.isReplica())
                .map(PeerAnswer::name))
        .findFirst();
  }

  private Optional<Decision> bootstrap(Observation seen, String what, Action job) {
    String reason = "trying to bootstrap " + what;
    return hasClaimed(seen)
        ? decide(reason, job)
        : decide(reason, new Action.CreateInitialize(""), job);
  }
}
