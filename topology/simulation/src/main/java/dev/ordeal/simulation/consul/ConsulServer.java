package dev.ordeal.simulation.consul;

import dev.ordeal.agent.consul.ConsulApi.Consistency;
import dev.ordeal.agent.consul.ConsulApi.Failed;
import dev.ordeal.agent.consul.ConsulApi.Operation;
import dev.ordeal.agent.consul.ConsulApi.Outcome;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.network.Connection;
import dev.ordeal.simulation.network.OsProcess;
import dev.ordeal.simulation.raft.RaftMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** A running Consul server. Except for stale reads, it forwards all requests to the leader. */
final class ConsulServer extends RaftMember<ConsulCommand, StateStore.Applied, ConsulServer> {
  private static final Duration LONGEST_TTL = Duration.ofHours(24);

  private final SimulatedConsul cluster;
  private final StateStore state = new StateStore();
  private final SessionTimers timers = new SessionTimers(this);
  private final BlockingQueries queries;
  private final RpcHold hold;
  private final Map<NodeName, ServerConnection> peers = new HashMap<>();

  /** The instants until which keys cannot be locked. */
  private final Map<String, Long> lockDelays = new HashMap<>();

  /** The answers of requests that wait for a majority; they fail when the leadership ends. */
  private final Map<Long, Consumer<ConsulResponse>> inFlight = new LinkedHashMap<>();

  private long lastInFlight;

  ConsulServer(SimulatedConsul cluster, NodeName name, OsProcess process) {
    super(cluster, name, process);
    this.cluster = cluster;
    this.queries = new BlockingQueries(this, cluster.random());
    this.hold = cluster.hold(process);
  }

  @Override
  protected void started() {
    process().host().listen(cluster.peerPort(), this);
  }

  @Override
  public void accept(Connection connection) {
    connection.serveBy(this);
  }

  /** The state as this server has applied it. */
  StateStore state() {
    return state;
  }

  @Override
  protected StateStore.Applied apply(long index, ConsulCommand command) {
    return state.apply(index, command);
  }

  @Override
  protected void applied(ConsulCommand command, StateStore.Applied result) {
    if (command instanceof ConsulCommand.DestroySession(String id)) {
      timers.stop(id);
      result.changed().forEach(key -> lockDelays.put(key, now() + result.lockDelay().toNanos()));
    }
    queries.changed(result.changed());
  }

  /** A new leader gives every session its full time again. */
  @Override
  protected void establishedLeadership() {
    state.sessions().forEach(timers::reset);
  }

  @Override
  protected void lostLeadership() {
    timers.stopAll();
    List<Consumer<ConsulResponse>> failed = List.copyOf(inFlight.values());
    inFlight.clear();
    failed.forEach(answer -> answer.accept(ConsulResponse.LEADERSHIP_LOST));
  }

  void handle(Request request, Consumer<ConsulResponse> answer) {
    if (request instanceof Request.Query query && query.consistency() == Consistency.STALE) {
      queries.serve(query, answer);
    } else {
      hold.repeat(request, reply -> forward(request, reply), answer);
    }
  }

  private void forward(Request request, Consumer<ConsulResponse> answer) {
    if (isLeader()) {
      serve(request, answer);
    } else if (leader().isPresent()) {
      peers
          .computeIfAbsent(leader().get(), leader -> cluster.connection(process(), leader))
          .call(request, answer);
    } else {
      answer.accept(ConsulResponse.NO_LEADER);
    }
  }

  private void serve(Request request, Consumer<ConsulResponse> answer) {
    switch (request) {
      case Request.Query query -> queries.serve(query, answer);
      case Request.Transact transaction -> transact(transaction, answer);
      case Request.CreateSession(SessionSettings session) -> create(session, answer);
      case Request.Renew(String id) -> answer.accept(renew(id));
    }
  }

  /** The leader enforces lock delays on its own clock, before the transaction enters the log. */
  private void transact(Request.Transact transaction, Consumer<ConsulResponse> answer) {
    List<Operation> operations = transaction.operations();
    List<Failed> delayed = new ArrayList<>();
    for (int i = 0; i < operations.size(); i++) {
      if (operations.get(i) instanceof Operation.Lock lock
          && now() < lockDelays.getOrDefault(lock.key(), 0L)) {
        delayed.add(new Failed(i, "failed to lock key \"" + lock.key() + "\" due to lock delay"));
      }
    }
    if (!delayed.isEmpty()) {
      answer.accept(new ConsulResponse.Transacted(new Outcome.RolledBack(delayed)));
    } else if (transaction.onlyChecks()) {
      whenConfirmed(() -> answer.accept(state.check(operations)), answer);
    } else {
      commit(new ConsulCommand.Transact(operations), answer);
    }
  }

  private void create(SessionSettings session, Consumer<ConsulResponse> answer) {
    Duration ttl = session.timeToLive();
    Duration least = cluster.timers().sessionTtlMin();
    if (ttl.compareTo(least) < 0 || ttl.compareTo(LONGEST_TTL) > 0) {
      String minimum =
          least.toMillisPart() == 0 ? least.toSeconds() + "s" : least.toMillis() + "ms";
      answer.accept(
          new ConsulResponse.Failed(
              "Invalid Session TTL '%s', must be between [%s=24h0m0s]"
                  .formatted(ttl.toNanos(), minimum)));
      return;
    }
    String id = cluster.nextSession();
    commit(
        new ConsulCommand.CreateSession(id, session),
        response -> {
          if (response instanceof ConsulResponse.Created) {
            timers.reset(id, session);
          }
          answer.accept(response);
        });
  }

  /** From this server's own state: no majority confirms that it still leads. */
  private ConsulResponse renew(String id) {
    SessionSettings session = state.sessions().get(id);
    if (session != null) {
      timers.reset(id, session);
    }
    return new ConsulResponse.Renewed(session != null);
  }

  /** Appends a command, and answers when it is applied or this server does not lead. */
  void commit(ConsulCommand command, Consumer<ConsulResponse> answer) {
    if (!isLeader()) {
      answer.accept(ConsulResponse.NOT_LEADER);
      return;
    }
    long number = begin(answer);
    append(command, result -> end(number, () -> answer.accept(result.response())));
  }

  /** Runs {@code read} once a majority has confirmed that this server leads. */
  void whenConfirmed(Runnable read, Consumer<ConsulResponse> onFailure) {
    if (!isLeader()) {
      onFailure.accept(ConsulResponse.NOT_LEADER);
      return;
    }
    long number = begin(onFailure);
    confirmLeadership(index -> whenApplied(index, () -> end(number, read)));
  }

  private long begin(Consumer<ConsulResponse> onFailure) {
    inFlight.put(++lastInFlight, onFailure);
    return lastInFlight;
  }

  private void end(long number, Runnable then) {
    if (inFlight.remove(number) != null) {
      then.run();
    }
  }
}
