package dev.ordeal.agent.rest;

import dev.ordeal.agent.cycle.NodeSnapshot;
import dev.ordeal.agent.cycle.Requests;
import dev.ordeal.agent.cycle.ServerStatus;
import dev.ordeal.agent.policy.model.ClusterRecord;
import dev.ordeal.agent.policy.model.Impairment;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.Tags;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** An agent that answers as configured and records its calls. */
final class FakeRequests implements Requests {
  volatile Optional<Impairment> impairment = Optional.empty();
  volatile NodeSnapshot snapshot = Nodes.leader().snapshot();
  volatile Optional<ServerStatus> server = Optional.of(Nodes.primaryStatus());
  volatile Map<String, Map<String, Object>> memberValues = Map.of();
  volatile Outcome outcome = new Outcome(true, "");
  volatile boolean agrees = true;
  volatile boolean broken;

  /** Runs while a caller waits for the end of a restart. */
  volatile Runnable onRestart = () -> {};

  /** Runs while a caller waits for a new snapshot. */
  volatile Runnable onWaiting = () -> {};

  volatile Map<String, PeerAnswer> peers = Map.of();
  final AtomicInteger queries = new AtomicInteger();
  final AtomicInteger currentQueries = new AtomicInteger();
  final List<String> calls = Collections.synchronizedList(new ArrayList<>());

  /** A peer that could take over. */
  static PeerAnswer eligible(String name) {
    return new PeerAnswer(
        name,
        true,
        false,
        Optional.of(Nodes.LEADER_AT),
        Optional.of(3),
        Tags.NONE,
        false,
        false,
        false,
        false,
        ClusterRecord.NONE);
  }

  @Override
  public NodeSnapshot snapshot() {
    if (broken) {
      throw new IllegalStateException("broken as told");
    }
    return snapshot;
  }

  @Override
  public NodeSnapshot snapshotAfter(NodeSnapshot known, Duration limit) {
    calls.add("news within " + limit);
    onWaiting.run();
    return snapshot;
  }

  @Override
  public Map<String, Map<String, Object>> memberValues() {
    return memberValues;
  }

  @Override
  public Optional<ServerStatus> serverStatus() {
    queries.incrementAndGet();
    return server;
  }

  @Override
  public Optional<ServerStatus> currentServerStatus() {
    currentQueries.incrementAndGet();
    return serverStatus();
  }

  @Override
  public Optional<Impairment> impairment() {
    return impairment;
  }

  @Override
  public void wake() {
    calls.add("wake");
  }

  @Override
  public void reload() {
    calls.add("reload");
  }

  @Override
  public Outcome restart(Map<String, Object> filters, Optional<Duration> timeout) {
    calls.add("restart " + filters + timeout.map(limit -> " within " + limit).orElse(""));
    onRestart.run();
    return outcome;
  }

  @Override
  public boolean scheduleRestart(Instant when, Map<String, Object> filters) {
    calls.add("restart at " + when + " " + filters);
    return agrees;
  }

  @Override
  public boolean cancelScheduledRestart() {
    calls.add("no restart");
    return agrees;
  }

  @Override
  public Outcome reinitialize(boolean force, boolean fromLeader) {
    calls.add("reinitialize" + (force ? " force" : "") + (fromLeader ? " from leader" : ""));
    return outcome;
  }

  @Override
  public Outcome failsafe(Map<String, Object> leader) {
    calls.add("failsafe " + leader.get("name"));
    return outcome;
  }

  @Override
  public Map<String, PeerAnswer> askPeers(Collection<Member> members, Duration limit) {
    List<String> names = members.stream().map(Member::name).toList();
    calls.add("peers " + names + " for " + limit);
    Map<String, PeerAnswer> answers = new LinkedHashMap<>();
    names.forEach(
        name -> answers.put(name, peers.getOrDefault(name, PeerAnswer.unreachable(name))));
    return answers;
  }

  @Override
  public ClusterRecord record() {
    return ClusterRecord.NONE;
  }
}
