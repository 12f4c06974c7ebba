package dev.ordeal.workload;

import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.Session.Read;
import dev.ordeal.environment.running.Session.Served;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.workload.DueOperation.Mismatch;
import dev.ordeal.workload.OperationLog.Answer;
import dev.ordeal.workload.OperationLog.Request;
import java.time.Duration;
import java.util.Optional;

/** Sends each kind of operation through a session and converts the answer. */
final class SessionCalls {
  private SessionCalls() {}

  static Answer append(Session session, Request request, Duration limit) throws SessionFailure {
    return answer(session.append(request.key(), request.value().orElseThrow(), limit));
  }

  static Answer readLatest(Session session, Request request, Duration limit) throws SessionFailure {
    return answer(session.readLatest(request.key(), limit));
  }

  static Answer readRegister(Session session, Request request, Duration limit)
      throws SessionFailure {
    return answer(session.readRegister(request.key(), limit));
  }

  static Answer writeRegister(Session session, Request request, Duration limit)
      throws SessionFailure {
    return answer(session.writeRegister(request.key(), request.value().orElseThrow(), limit));
  }

  static Answer compareAndSet(Session session, Request request, Duration limit)
      throws SessionFailure, Mismatch {
    var swapped =
        session.compareAndSet(
            request.key(), request.expected().orElseThrow(), request.value().orElseThrow(), limit);
    var answer = new Answer(swapped.node(), Optional.of(swapped.timeline()), Optional.empty());
    if (!swapped.swapped()) {
      throw new Mismatch(answer);
    }
    return answer;
  }

  static Answer answer(Served served) {
    return new Answer(served.node(), Optional.of(served.timeline()), Optional.empty());
  }

  private static Answer answer(Read read) {
    return new Answer(read.node(), Optional.of(read.timeline()), Optional.of(read.value()));
  }
}
