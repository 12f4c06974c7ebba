package dev.ordeal.checks;

import dev.ordeal.analysis.Run;
import dev.ordeal.checks.linearizability.Linearization;
import dev.ordeal.checks.linearizability.RegisterOperation;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.evidence.Views;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * Holds if the register reads, writes and compare-and-sets through the primary port are
 * linearizable: they have an order, each at one instant between its sending and its answer, in
 * which every read returns the last value written; registers begin with 0. An operation with an
 * indefinite outcome may take effect at any later instant, or never; one that certainly failed had
 * no effect; and a compare-and-set that found another value counts as a read.
 *
 * <p>A commit that waits for its standby becomes visible when a crash or a cancelled request ends
 * the wait, and may then be lost with the node (PostgreSQL documentation, 26.2.8, Synchronous
 * Replication). {@link UnacknowledgedReads#IGNORED} tolerates that: reads of a value whose write
 * was never acknowledged are ignored, and so are compare-and-sets that found another value while
 * such a write was open.
 *
 * <p>Inconclusive if the search does not end within {@code limit}, or if fewer than 50 register
 * operations were answered. The limit is converted to steps, 100,000 per second and register, so
 * that the verdict does not depend on the machine. A long history gets them again for each 50,000
 * operations.
 */
public record RegistersLinearizable(Duration limit, UnacknowledgedReads unacknowledgedReads)
    implements Check {
  /** How to treat reads of a value whose write was never acknowledged. */
  public enum UnacknowledgedReads {
    JUDGED,
    IGNORED
  }

  public RegistersLinearizable {
    PromiseBounds.positive("registers-linearizable", limit);
  }

  @Override
  public String bound() {
    String searched = "search limited to " + DurationText.of(limit);
    return unacknowledgedReads == UnacknowledgedReads.JUDGED
        ? searched
        : searched + ", reads of unacknowledged writes ignored";
  }

  private static final long LEAST_OPERATIONS = 50;
  private static final long STEPS_PER_SECOND = 100_000;
  private static final int OPERATIONS_PER_LIMIT = 50_000;

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    List<Event.ClientOperation> operations =
        Views.filter(
            run.operations(),
            o -> o.path().equals(Run.PRIMARY) && asRegisterOperation(o).isPresent());
    SortedMap<String, List<Event.ClientOperation>> histories =
        Views.group(operations, Event.ClientOperation::key);
    long answered = operations.stream().filter(o -> o.outcome() == ClientOutcome.OK).count();
    findings.needAtLeast(LEAST_OPERATIONS, answered, "register operations were answered");
    findings.figure("register operations", operations.size(), "1");
    long steps = limit.toMillis() * STEPS_PER_SECOND / 1000;
    histories.forEach((register, history) -> {
      switch (Linearization.search(
          judged(history.stream().map(o -> asRegisterOperation(o).orElseThrow()).toList()),
          0,
          steps * Math.ceilDiv(history.size(), OPERATIONS_PER_LIMIT))) {
        case Linearization.Result.Found found -> {}
        case Linearization.Result.Unknown unknown ->
            findings.gap(
                "The search for a valid order of the operations on register "
                    + register
                    + " reached its limit");
        case Linearization.Result.Impossible impossible -> {
          long id = impossible.stuckAt().id();
          history.stream()
              .filter(o -> o.id() == id)
              .findFirst()
              .ifPresent(operation -> reportViolation(register, operation, findings));
        }
      }
    });
    return findings.verdict(
        "All %d operations on %d registers are linearizable"
            .formatted(operations.size(), histories.size()));
  }

  private List<RegisterOperation> judged(List<RegisterOperation> history) {
    if (unacknowledgedReads == UnacknowledgedReads.JUDGED) {
      return history;
    }
    Map<Long, Long> openSince =
        history.stream()
            .filter(each -> each.returnedNs() == RegisterOperation.OPEN)
            .collect(
                Collectors.toMap(RegisterOperation::value, RegisterOperation::calledNs, Math::min));
    long firstNs = openSince.values().stream().min(Long::compare).orElse(RegisterOperation.OPEN);
    return history.stream()
        .filter(each ->
            switch (each.kind()) {
              case READ ->
                  each.returnedNs() < openSince.getOrDefault(each.value(), RegisterOperation.OPEN);
              case MISMATCH -> each.returnedNs() < firstNs;
              case WRITE, COMPARE_AND_SET -> true;
            })
        .toList();
  }

  private static void reportViolation(
      String register, Event.ClientOperation operation, Findings findings) {
    String sentence =
        "The operations on register %s are not linearizable: no order explains the %s of value %d by client %s%s, %s"
            .formatted(
                register,
                operation.kind().name().toLowerCase(Locale.ROOT).replace('_', ' '),
                operation.value().orElse(0L),
                operation.process(),
                operation.servedBy().map(n -> " on " + n).orElse(""),
                CheckText.from(operation.sentNs(), operation.atNs()));
    findings.violation(
        sentence, operation.servedBy().stream().toList(), operation.sentNs(), operation.atNs());
  }

  /** Empty for operations that prove nothing: certain failures, and reads without an answer. */
  private static Optional<RegisterOperation> asRegisterOperation(Event.ClientOperation o) {
    Optional<RegisterOperation.Kind> kind =
        switch (o.kind()) {
          case REGISTER_READ -> Optional.of(RegisterOperation.Kind.READ);
          case REGISTER_WRITE -> Optional.of(RegisterOperation.Kind.WRITE);
          case COMPARE_AND_SET -> Optional.of(RegisterOperation.Kind.COMPARE_AND_SET);
          case APPEND, READ_LATEST -> Optional.empty();
        };
    boolean mismatch =
        o.outcome() == ClientOutcome.DEFINITE
            && o.error().equals(Optional.of(Event.ClientOperation.MISMATCH));
    boolean isRead = o.kind() == OperationKind.REGISTER_READ;
    boolean openWrites = o.outcome() == ClientOutcome.INDEFINITE;
    if ((o.outcome() == ClientOutcome.DEFINITE && !mismatch) || (openWrites && isRead)) {
      return Optional.empty();
    }
    return kind.map(k ->
        new RegisterOperation(
            o.id(),
            mismatch ? RegisterOperation.Kind.MISMATCH : k,
            o.sentNs(),
            openWrites ? RegisterOperation.OPEN : o.atNs(),
            o.value().orElse(0L),
            o.expected().orElse(0L)));
  }
}
