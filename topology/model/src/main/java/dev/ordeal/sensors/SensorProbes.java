package dev.ordeal.sensors;

import dev.ordeal.environment.running.Probes;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Reach;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** The probe of each kind of sensor, with the event that records its result. */
record SensorProbes(Probes probes, Recorder clock, Duration silence) {
  private static final double SHORT_TIMEOUT_SECONDS = 0.4;

  SensorProbe server(NodeName node) {
    return () -> {
      long sent = clock.nowNs();
      var view = probes.server(node, silence);
      var sample =
          new Event.ServerSample(
              clock.nowNs(),
              sent,
              node.value(),
              view.reach(),
              view.role().map(Enum::name),
              view.timeline(),
              view.lsn().map(Lsn::toString),
              view.reach() == Reach.ANSWERED ? Optional.of(view.streaming()) : Optional.empty());
      return view.recovery().isEmpty()
          ? List.of(sample)
          : List.of(
              sample, new Event.RecoverySample(sample.atNs(), node.value(), view.recovery().get()));
    };
  }

  /**
   * @param onChange run when the node begins or ceases to commit
   */
  SensorProbe commit(NodeName node, Runnable onChange) {
    var committed = new AtomicBoolean();
    return () -> {
      long sent = clock.nowNs();
      var view = probes.commit(node, silence);
      long at = clock.nowNs();
      boolean commits = view.result() == CommitResult.COMMITTED;
      if (committed.getAndSet(commits) != commits) {
        onChange.run();
      }
      return List.of(new Event.CommitProbe(at, sent, node.value(), view.result(), view.timeline()));
    };
  }

  /**
   * @param onShortTimeout run while the low rate of test writes could not tell the pause before a
   *     fast failover from their own interval
   */
  SensorProbe agent(NodeName node, Runnable onShortTimeout) {
    return () -> {
      long sent = clock.nowNs();
      var view = probes.agent(node, silence);
      long at = clock.nowNs();
      var sample =
          new Event.AgentSample(
              at,
              sent,
              node.value(),
              view.reach(),
              view.primaryStatus(),
              view.replicaStatus(),
              view.state(),
              view.role(),
              view.timeline());
      view.fastFailover()
          .filter(feature -> feature.timeout().orElse(0.0) < SHORT_TIMEOUT_SECONDS)
          .ifPresent(_ -> onShortTimeout.run());
      List<Event> events = new ArrayList<>(List.of(sample));
      view.fastFailover()
          .ifPresent(feature ->
              events.add(
                  new Event.FastFailoverSample(
                      at, node.value(), feature.obstacle(), feature.timeout())));
      if (view.failsafeActive()) {
        events.add(new Event.FailsafeSample(at, node.value()));
      }
      return events;
    };
  }

  SensorProbe store(NodeName member) {
    return () -> {
      long sent = clock.nowNs();
      Reach reach = probes.storeWrite(member, silence);
      return List.of(new Event.StoreProbe(clock.nowNs(), sent, member.value(), reach));
    };
  }

  SensorProbe proxy(NodeName proxy) {
    return () -> {
      long sent = clock.nowNs();
      var view = probes.proxy(proxy, silence);
      long at = clock.nowNs();
      if (view.reach() != Reach.ANSWERED) {
        return List.of(new Event.ProxySilent(at, sent, proxy.value(), view.reach()));
      }
      return view.lines().stream()
          .<Event>map(line ->
              new Event.ProxySample(
                  at,
                  proxy.value(),
                  line.backend(),
                  line.node().value(),
                  line.up(),
                  line.sessions(),
                  line.totalSessions()))
          .toList();
    };
  }

  SensorProbe address(NodeName member) {
    return () -> {
      long sent = clock.nowNs();
      Optional<Boolean> held = probes.holdsAddress(member);
      return List.of(new Event.AddressSample(clock.nowNs(), sent, member.value(), held));
    };
  }
}
