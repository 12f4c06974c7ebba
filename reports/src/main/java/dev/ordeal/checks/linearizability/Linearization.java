package dev.ordeal.checks.linearizability;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Searches for a linearization by the algorithm of Wing and Gong, with Lowe's cache of
 * configurations already seen (the set of linearized operations, and the register's value after
 * them), as Porcupine does.
 */
public final class Linearization {
  /** The result of a search. */
  public sealed interface Result {
    /** There is a linearization. */
    record Found() implements Result {}

    /** There is none; the longest partial order could not get past {@code stuckAt}. */
    record Impossible(RegisterOperation stuckAt) implements Result {}

    /** The search reached its limit of steps. */
    record Unknown() implements Result {}
  }

  /**
   * The set of linearized operations as a hash of 128 bits, since a copy of each set would take
   * memory in the square of the history's length. Among a billion sets, the chance of a collision
   * is below 10^-20.
   */
  private record Placed(long high, long low) {
    Placed toggled(Entry call) {
      return new Placed(high ^ mix(2L * call.index + 1), low ^ mix(2L * call.index + 2));
    }

    /** The finalizer of SplitMix64. */
    private static long mix(long number) {
      long bits = number * 0x9e3779b97f4a7c15L;
      bits = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
      bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
      return bits ^ (bits >>> 31);
    }
  }

  private record Configuration(long high, long low, long state) {}

  private record Choice(Entry call, long stateBefore) {}

  /** A call or an answer, in a list ordered by time without the operations already linearized. */
  private static final class Entry {
    final RegisterOperation operation;
    final int index;
    final boolean isCall;
    @Nullable Entry answer;
    @Nullable Entry previous;
    @Nullable Entry next;

    Entry(RegisterOperation operation, int index, boolean isCall) {
      this.operation = operation;
      this.index = index;
      this.isCall = isCall;
    }

    long instant() {
      return isCall ? operation.calledNs() : operation.returnedNs();
    }

    void remove() {
      if (previous != null) {
        previous.next = next;
      }
      if (next != null) {
        next.previous = previous;
      }
    }

    void reinsert() {
      if (previous != null) {
        previous.next = this;
      }
      if (next != null) {
        next.previous = this;
      }
    }
  }

  private final Entry head;
  private final Set<Configuration> seen = new HashSet<>();
  private final Deque<Choice> choices = new ArrayDeque<>();
  private Placed placed = new Placed(0, 0);
  private long state;
  private int remainingAnswers;
  private int deepest = -1;
  private @Nullable RegisterOperation stuckAt;

  private Linearization(List<RegisterOperation> history, long initial) {
    List<Entry> entries = new ArrayList<>();
    for (int i = 0; i < history.size(); i++) {
      Entry call = new Entry(history.get(i), i, true);
      entries.add(call);
      if (!history.get(i).isOpen()) {
        call.answer = new Entry(history.get(i), i, false);
        entries.add(call.answer);
        remainingAnswers++;
      }
    }
    // Operations that touch at one instant are concurrent: calls come before answers.
    entries.sort(Comparator.comparingLong(Entry::instant).thenComparing(e -> e.isCall ? 0 : 1));
    head = new Entry(new RegisterOperation(-1, RegisterOperation.Kind.READ, 0, 0, 0, 0), -1, true);
    Entry last = head;
    for (Entry entry : entries) {
      last.next = entry;
      entry.previous = last;
      last = entry;
    }
    state = initial;
  }

  /**
   * @param initial the value of the register before its first write
   * @param steps the maximum number of steps
   */
  public static Result search(List<RegisterOperation> history, long initial, long steps) {
    return new Linearization(history, initial).search(steps);
  }

  private Result search(long steps) {
    Entry entry = head.next;
    for (long step = 0; remainingAnswers > 0; step++) {
      if (step >= steps) {
        return new Result.Unknown();
      }
      if (entry != null && entry.isCall) {
        entry = tryNext(entry) ? head.next : entry.next;
        continue;
      }
      recordDeepestFailure(entry);
      Choice last = choices.poll();
      if (last == null) {
        return new Result.Impossible(Optional.ofNullable(stuckAt).orElseThrow());
      }
      undo(last);
      entry = last.call().next;
    }
    return new Result.Found();
  }

  private boolean tryNext(Entry call) {
    OptionalLong after = call.operation.apply(state);
    if (after.isEmpty()) {
      return false;
    }
    Placed more = placed.toggled(call);
    if (!seen.add(new Configuration(more.high, more.low, after.getAsLong()))) {
      return false;
    }
    placed = more;
    choices.push(new Choice(call, state));
    state = after.getAsLong();
    call.remove();
    if (call.answer != null) {
      call.answer.remove();
      remainingAnswers--;
    }
    return true;
  }

  private void undo(Choice choice) {
    Entry call = choice.call();
    if (call.answer != null) {
      call.answer.reinsert();
      remainingAnswers++;
    }
    call.reinsert();
    placed = placed.toggled(call);
    state = choice.stateBefore();
  }

  private void recordDeepestFailure(@Nullable Entry answer) {
    if (answer != null && choices.size() > deepest) {
      deepest = choices.size();
      stuckAt = answer.operation;
    }
  }
}
