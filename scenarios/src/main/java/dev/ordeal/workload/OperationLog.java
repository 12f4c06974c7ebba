package dev.ordeal.workload;

import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Event.ClientOperation;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.evidence.Recorder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Records every operation exactly once: when it ends, when it could not be sent, or at the end of
 * the workload if it is still pending.
 */
final class OperationLog {
  private static final String NO_CLIENT = "nobody";
  private final Recorder recorder;
  private final AtomicLong ids = new AtomicLong();
  private final Map<Long, Pending> pending = new ConcurrentHashMap<>();
  private final Set<String> writers = ConcurrentHashMap.newKeySet();

  OperationLog(Recorder recorder) {
    this.recorder = recorder;
  }

  long nowNs() {
    return recorder.nowNs();
  }

  /** The process, session and path of an operation. */
  record Client(String process, String session, String path) {}

  /** The parameters of an operation. */
  record Request(OperationKind kind, String key, Optional<Long> value, Optional<Long> expected) {
    static Request of(OperationKind kind, String key) {
      return new Request(kind, key, Optional.empty(), Optional.empty());
    }

    static Request write(OperationKind kind, String key, long value) {
      return new Request(kind, key, Optional.of(value), Optional.empty());
    }
  }

  /** The node that answered and its answer; empty without an answer. */
  record Answer(Optional<String> node, Optional<Integer> timeline, Optional<Long> value) {
    static final Answer NONE = new Answer(Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** An operation without an outcome yet. */
  record Pending(long id, long scheduledNs, long sentNs, Client client, Request request) {}

  /** Notes that a client has taken the operation; its session may still have to be opened. */
  Pending begun(long scheduledNs, Client client, Request request) {
    var operation = new Pending(ids.incrementAndGet(), scheduledNs, nowNs(), client, request);
    if (request.kind() == OperationKind.APPEND) {
      writers.add(request.key());
    }
    pending.put(operation.id(), operation);
    return operation;
  }

  /** Records the address from which a session comes. */
  void opened(String session, String address) {
    recorder.record(new Event.ClientAddress(nowNs(), session, address));
  }

  /** Notes that the operation is sent now, through an open session. */
  Pending sent(Pending begun) {
    var operation =
        new Pending(begun.id(), begun.scheduledNs(), nowNs(), begun.client(), begun.request());
    pending.replace(begun.id(), operation);
    return operation;
  }

  void ended(Pending operation, ClientOutcome outcome, Answer answer, Optional<String> error) {
    if (pending.remove(operation.id()) != null) {
      write(operation, outcome, answer, error);
    }
  }

  void notSent(long scheduledNs, String path, Request request) {
    var client = new Client(NO_CLIENT, NO_CLIENT, path);
    var operation = new Pending(ids.incrementAndGet(), scheduledNs, nowNs(), client, request);
    write(operation, ClientOutcome.DEFINITE, Answer.NONE, Optional.of(ClientOperation.NOT_SENT));
  }

  /** Ends all pending operations as indefinite; later outcomes are not recorded. */
  void endAll() {
    for (Pending operation : new TreeMap<>(pending).values()) {
      ended(
          operation,
          ClientOutcome.INDEFINITE,
          Answer.NONE,
          Optional.of(ClientOperation.UNFINISHED));
    }
  }

  boolean isQuiet() {
    return pending.isEmpty();
  }

  /** The processes that sent an append, sorted. */
  List<String> writers() {
    return writers.stream().sorted().toList();
  }

  private void write(
      Pending operation, ClientOutcome outcome, Answer answer, Optional<String> error) {
    Client client = operation.client();
    Request request = operation.request();
    recorder.record(
        new Event.ClientOperation(
            nowNs(),
            operation.id(),
            client.process(),
            client.session(),
            client.path(),
            request.kind(),
            operation.scheduledNs(),
            operation.sentNs(),
            outcome,
            request.key(),
            request.value().or(answer::value),
            request.expected(),
            answer.node(),
            answer.timeline(),
            error));
  }
}
