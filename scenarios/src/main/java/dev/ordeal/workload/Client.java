package dev.ordeal.workload;

import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions.Entry;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event.ClientOperation;
import dev.ordeal.workload.DueOperation.Mismatch;
import dev.ordeal.workload.OperationLog.Answer;
import dev.ordeal.workload.OperationLog.Pending;
import dev.ordeal.world.Mailbox;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client with its own task and session. It opens a session when it needs one, drops it after a
 * failure or a given number of operations, and never retries an operation.
 */
final class Client {
  private static final Duration IDLE = Duration.ofHours(1);
  private static final String READ_ONLY = "25006";
  private final LoginQueue.OfClient logins;
  private final Entry entry;
  private final Duration limit;
  private final OperationLog log;
  private final Names names;
  private final int operationsPerSession;
  private final Mailbox<Command> inbox;
  private final Consumer<Client> idle;
  private ClientIdentity identity;
  private String sessionName = "";
  private @Nullable Session session;
  private long openedNs;
  private int used;

  /** What a client is asked to do. */
  sealed interface Command permits DueOperation, Reconnect {}

  /** Opens a new session without an operation, unless the current one is newer or still answers. */
  record Reconnect(long sinceNs) implements Command {}

  /** Supplies identities and session names, unique in the run. */
  record Names(Supplier<ClientIdentity> identity, Supplier<String> session) {}

  /**
   * @param operationsPerSession the number of operations per session; it differs within a pool, so
   *     that clients do not all reconnect at once
   * @param idle called after each operation
   */
  Client(
      LoginQueue.OfClient logins,
      Entry entry,
      Duration limit,
      OperationLog log,
      Names names,
      int operationsPerSession,
      Mailbox<Command> inbox,
      Consumer<Client> idle) {
    this.logins = logins;
    this.entry = entry;
    this.limit = limit;
    this.log = log;
    this.names = names;
    this.operationsPerSession = operationsPerSession;
    this.inbox = inbox;
    this.idle = idle;
    this.identity = names.identity().get();
  }

  /**
   * Hands over an operation; called only for an idle client, so that the queue never holds more
   * than one.
   */
  void give(DueOperation work) {
    inbox.put(work);
  }

  /** Makes the client log in again after an outage without waiting for an operation. */
  void reconnect() {
    inbox.put(new Reconnect(log.nowNs()));
  }

  /** Logs in ahead of the first operation; called before the client's task starts. */
  void connect() {
    reopen(new Reconnect(log.nowNs()));
  }

  /**
   * The work of the task; it ends, and closes the session, when its group is killed.
   *
   * @param idleLimit how long an unused session is kept; empty for no limit
   */
  void run(Optional<Duration> idleLimit) {
    try {
      while (true) {
        Optional<Command> command = inbox.take(idleLimit.orElse(IDLE));
        if (command.isEmpty()) {
          idleLimit.ifPresent(_ -> drop());
          continue;
        }
        switch (command.get()) {
          case DueOperation work -> {
            perform(work);
            idle.accept(this);
          }
          case Reconnect request -> reopen(request);
        }
      }
    } finally {
      drop();
    }
  }

  private void reopen(Reconnect request) {
    if (session != null && (openedNs >= request.sinceNs() || answers(session))) {
      return;
    }
    drop();
    startSession();
    try {
      Session open = logins.openAtOnce(entry, limit);
      session = open;
      open.clientAddress().ifPresent(address -> log.opened(sessionName, address));
      openedNs = log.nowNs();
    } catch (SessionFailure | RuntimeException refused) {
      // The next operation opens a session again and records the result.
    }
  }

  private boolean answers(Session old) {
    try {
      old.readLatest(identity.name(), limit);
      return true;
    } catch (SessionFailure | RuntimeException gone) {
      return false;
    }
  }

  private void startSession() {
    sessionName = names.session().get();
    used = 0;
  }

  private void perform(DueOperation work) {
    if (session == null) {
      startSession();
    }
    Pending operation =
        log.begun(
            work.dueNs(),
            new OperationLog.Client(identity.name(), sessionName, entry.path()),
            work.plan().request(identity));
    boolean sent = false;
    try {
      Session open = session;
      if (open == null) {
        open = logins.open(entry, limit);
        openedNs = log.nowNs();
        session = open;
        open.clientAddress().ifPresent(address -> log.opened(sessionName, address));
      }
      operation = log.sent(operation);
      sent = true;
      Answer answer = work.call().on(open, operation.request(), limit);
      log.ended(operation, ClientOutcome.OK, answer, Optional.empty());
      identity.acknowledged();
      recycle();
    } catch (Mismatch mismatch) {
      log.ended(
          operation,
          ClientOutcome.DEFINITE,
          mismatch.answer(),
          Optional.of(ClientOperation.MISMATCH));
    } catch (SessionFailure failure) {
      // If the session did not open, the operation was never sent, so its outcome is definite.
      fail(operation, sent ? failure.outcome() : ClientOutcome.DEFINITE, failure.error());
    } catch (RuntimeException error) {
      fail(operation, ClientOutcome.INDEFINITE, "harness " + error.getClass().getSimpleName());
    }
  }

  private void fail(Pending operation, ClientOutcome outcome, String error) {
    Optional<String> node = session == null ? Optional.empty() : session.servedBy();
    log.ended(
        operation,
        outcome,
        new Answer(node, Optional.empty(), Optional.empty()),
        Optional.of(error));
    // A new session would reach the same standby, and this one can write once that is promoted.
    if (entry instanceof Entry.Beside && error.equals(READ_ONLY)) {
      return;
    }
    logins.pool().lost();
    drop();
    if (outcome == ClientOutcome.INDEFINITE) {
      identity = names.identity().get();
    }
  }

  private void recycle() {
    used++;
    if (used >= operationsPerSession) {
      drop();
    }
  }

  private void drop() {
    Session old = session;
    session = null;
    if (old != null) {
      old.close();
    }
  }
}
