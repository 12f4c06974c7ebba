package dev.ordeal.workload;

import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.workload.OperationLog.Answer;
import dev.ordeal.workload.OperationLog.Request;
import java.time.Duration;

/**
 * An operation of the workload that is scheduled for {@code dueNs} and waits for a client to send
 * it.
 *
 * @param plan creates the request for the client that takes the operation
 * @param call sends the request
 */
record DueOperation(long dueNs, OperationKind kind, Plan plan, Call call)
    implements Client.Command {
  /** The request to record if no client could send it. */
  Request unsent() {
    return Request.of(kind, "nobody");
  }

  /** Creates the request for a client's identity: a writer appends under its own name. */
  interface Plan {
    Request request(ClientIdentity identity);
  }

  /** Sends a request through a session. */
  interface Call {
    Answer on(Session session, Request request, Duration limit) throws SessionFailure, Mismatch;
  }

  /** A compare-and-set found another value and changed nothing. */
  static final class Mismatch extends Exception {
    private static final long serialVersionUID = 1L;
    private final transient Answer answer;

    Mismatch(Answer answer) {
      super("the register held another value", null, false, false);
      this.answer = answer;
    }

    Answer answer() {
      return answer;
    }
  }
}
