package dev.ordeal.simulation.mistakes;

import dev.ordeal.agent.policy.model.Ballot;
import dev.ordeal.agent.policy.model.ClusterStatus;
import dev.ordeal.agent.policy.model.LeaseView;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Observation.PeerReport;
import dev.ordeal.agent.policy.model.Observation.StoreReport;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.SyncState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Falsifies the observations of one agent. */
final class MistakenObservation {
  private final Set<PlantedBug> planted;
  private Optional<String> onceByFailsafe = Optional.empty();

  MistakenObservation(Set<PlantedBug> planted) {
    this.planted = planted;
  }

  Observation of(Observation original) {
    PeerReport peers = original.fromPeers();
    onceByFailsafe = peers.failsafeLeader().or(() -> onceByFailsafe);
    boolean free = original.storeReachable() && original.store().leader().isEmpty();
    boolean noLag = free && planted.contains(PlantedBug.IGNORES_LAG);
    boolean noTimelines = free && planted.contains(PlantedBug.IGNORES_TIMELINES);
    boolean remembers = planted.contains(PlantedBug.NEVER_FORGETS_FAILSAFE);
    return new Observation(
        original.now(),
        original.wallClock(),
        original.node(),
        original.settings(),
        new StoreReport(
            original.storeReachable(),
            withBallotMistakes(store(original.store(), noLag, noTimelines), original.server()),
            lease(original),
            original.fromStore().leaderLease(),
            original.fromStore().capabilities()),
        original.fromServer(),
        new PeerReport(
            noLag ? withoutPositions(peers.answers()) : peers.answers(),
            peers.asked(),
            remembers ? onceByFailsafe : peers.failsafeLeader(),
            peers.failsafeAgreed(),
            peers.leaderContact()),
        original.job(),
        original.wanted(),
        original.memory());
  }

  private StoreView withBallotMistakes(StoreView store, Server server) {
    if (store.ballot().isEmpty()) {
      return store;
    }
    boolean forgets =
        planted.contains(PlantedBug.FORGETS_ITS_VOTE_IN_A_RESTART) && !server.isRunning();
    SyncState sync = store.sync();
    int fewer = planted.contains(PlantedBug.TAKES_OVER_WITH_ONE_VOTE_TOO_FEW) ? 1 : 0;
    return with(
        store,
        new SyncState(
            sync.leader(), sync.standbys(), Math.max(0, sync.quorum() - fewer), sync.revision()),
        store.ballot().filter(_ -> !forgets));
  }

  private static StoreView with(StoreView store, SyncState sync, Optional<Ballot> ballot) {
    return new StoreView(
        store.leader(),
        store.members(),
        store.configuration(),
        store.initialize(),
        store.failover(),
        store.timelines(),
        store.released(),
        store.status(),
        sync,
        store.failsafe(),
        store.renewal(),
        store.statusSeen(),
        store.unreadable(),
        store.bootstrapping(),
        ballot,
        store.acquired(),
        store.epoch(),
        store.unfenced());
  }

  private LeaseView lease(Observation original) {
    LeaseView lease = original.lease();
    return planted.contains(PlantedBug.DEMOTES_AFTER_THE_LEASE_RAN_OUT)
        ? new LeaseView(
            lease.id(),
            lease.demoteBy().plus(MistakenPorts.DELAY),
            lease.fenceBy().plus(MistakenPorts.DELAY))
        : lease;
  }

  private static StoreView store(StoreView original, boolean noLag, boolean noTimelines) {
    return noLag || noTimelines
        ? new StoreView(
            original.leader(),
            original.members(),
            original.configuration(),
            original.initialize(),
            original.failover(),
            new StoreView.Timelines(
                noTimelines ? Optional.of(List.of()) : original.timelines().history(),
                original.timelines().claim()),
            original.released(),
            noLag ? ClusterStatus.UNKNOWN : original.status(),
            original.sync(),
            original.failsafe(),
            original.renewal(),
            original.statusSeen(),
            original.unreadable(),
            original.bootstrapping(),
            original.ballot(),
            original.acquired(),
            original.epoch(),
            original.unfenced())
        : original;
  }

  private static SortedMap<String, PeerAnswer> withoutPositions(
      SortedMap<String, PeerAnswer> original) {
    SortedMap<String, PeerAnswer> answers = new TreeMap<>();
    original.forEach((name, answer) ->
        answers.put(
            name,
            new PeerAnswer(
                name,
                answer.reachable(),
                answer.primary(),
                Optional.empty(),
                answer.timeline(),
                answer.tags(),
                answer.watchdogFailed(),
                answer.diskFull(),
                answer.impaired(),
                answer.unreplayedWal(),
                answer.record())));
    return answers;
  }
}
