package dev.ordeal.agent.store;

import static dev.ordeal.agent.policy.model.Comparables.max;
import static dev.ordeal.agent.policy.model.Comparables.min;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Sends requests to the members of a store, starting with the one that answered last.
 *
 * <p>{@link #inTurn} tries one member after another and abandons each before the next, for requests
 * that must not take effect after their answer. {@link #inParallel} keeps waiting for a slow member
 * while it tries the next and uses the first answer: over slow links, a member abandoned slightly
 * too early costs a whole attempt (Dean and Barroso, The Tail at Scale, CACM 2013).
 *
 * @param <M> the client of one member
 */
public final class MemberRequests<M> {
  /** With 100 ms of jitter, a new connection and its first answer may take this long. */
  private static final Duration MIN_ATTEMPT = Duration.ofMillis(400);

  private static final Duration RETRY_INTERVAL = Duration.ofMillis(50);

  private final World world;
  private final String store;
  private final String hint;
  private final List<M> members;
  private final TaskGroup tasks;
  private volatile int preferred;
  private volatile Optional<MemberRequests<M>> successor = Optional.empty();

  /**
   * @param store its name in messages
   * @param hint what to check if no member is known or none answers
   * @param members empty while none is known; requests then fail
   * @param tasks group for the tasks of parallel requests
   */
  public MemberRequests(
      World world, String store, String hint, List<? extends M> members, TaskGroup tasks) {
    this.world = world;
    this.store = store;
    this.hint = hint;
    this.members = List.copyOf(members);
    this.tasks = tasks;
  }

  /** Sends the remaining attempts of pending requests to the members that replace these. */
  public void redirectTo(MemberRequests<M> replacement) {
    successor = Optional.of(replacement).filter(each -> !each.members.isEmpty());
  }

  private M member(int index) {
    return successor
        .map(next -> next.member(index % next.members.size()))
        .orElseGet(() -> members.get(index));
  }

  /** A request to one member. */
  public interface Request<M, T> {
    T of(M member, Duration limit) throws MemberFailure;
  }

  /**
   * Tries one member after another until {@code within} has passed. An attempt without an answer
   * may have succeeded. A repetition is safe for all requests of {@link KeyValueStore}, except that
   * a condition may fail because of the first attempt's own effect.
   *
   * @throws PortFailure.Unavailable when no member answered in time
   * @throws PortFailure.Refused when the store rejected the request
   */
  public <T> T inTurn(String what, Request<M, T> request, Duration within) {
    awaitMembers(what);
    Moment end = world.monotonic().plus(within);
    Duration attemptLimit = max(within.dividedBy(members.size()), MIN_ATTEMPT);
    int first = preferred;
    var refusals = new Refusals(what);
    Optional<MemberFailure> last = Optional.empty();
    for (int i = 0; ; i++) {
      Duration left = end.since(world.monotonic());
      if (!left.isPositive()) {
        throw unavailable(what, last);
      }
      int index = (first + i) % members.size();
      try {
        T answer = request.of(member(index), min(left, attemptLimit));
        preferred = index;
        return answer;
      } catch (MemberFailure e) {
        last = Optional.of(refusals.orThrow(index, e));
        preferred = (index + 1) % members.size();
      }
      if (i % members.size() == members.size() - 1) {
        world.sleep(RETRY_INTERVAL);
      }
    }
  }

  /**
   * Sends the request to one more member after each share of {@code within} without an answer. Only
   * for requests that may take effect several times, even after the answer.
   *
   * @throws PortFailure.Unavailable when no member answered in time
   * @throws PortFailure.Refused when the store rejected the request
   */
  public <T> T inParallel(String what, Request<M, T> request, Duration within) {
    if (members.size() <= 1) {
      return inTurn(what, request, within);
    }
    Moment end = world.monotonic().plus(within);
    Duration interval = within.dividedBy(members.size());
    Mailbox<Reply<T>> replies = world.mailbox();
    Deque<Integer> idle = inOrder();
    Moment next = world.monotonic();
    int sent = 0;
    var refusals = new Refusals(what);
    Optional<MemberFailure> last = Optional.empty();
    while (true) {
      Moment now = world.monotonic();
      if (now.compareTo(end) >= 0) {
        throw unavailable(what, last);
      }
      if (!idle.isEmpty() && now.compareTo(next) >= 0) {
        ask(idle.removeFirst(), request, end.since(now), replies);
        sent++;
        next = now.plus(interval);
      }
      Moment until = idle.isEmpty() || next.compareTo(end) > 0 ? end : next;
      Optional<Reply<T>> reply = replies.take(until.since(world.monotonic()));
      switch (reply.orElse(null)) {
        case null -> {}
        case Answered<T>(int index, T answer) -> {
          preferred = index;
          return answer;
        }
        case Failed<T>(int index, MemberFailure failure) -> {
          last = Optional.of(refusals.orThrow(index, failure));
          idle.addLast(index);
          next =
              world.monotonic().plus(sent % members.size() == 0 ? RETRY_INTERVAL : Duration.ZERO);
        }
      }
    }
  }

  private sealed interface Reply<T> {}

  private record Answered<T>(int index, T answer) implements Reply<T> {}

  private record Failed<T>(int index, MemberFailure failure) implements Reply<T> {}

  private <T> void ask(
      int index, Request<M, T> request, Duration limit, Mailbox<Reply<T>> replies) {
    tasks.spawn(
        "ask",
        () -> {
          try {
            replies.put(new Answered<>(index, request.of(member(index), limit)));
          } catch (MemberFailure e) {
            replies.put(new Failed<>(index, e));
          }
        });
  }

  private Deque<Integer> inOrder() {
    Deque<Integer> order = new ArrayDeque<>();
    int first = preferred;
    for (int i = 0; i < members.size(); i++) {
      order.add((first + i) % members.size());
    }
    return order;
  }

  private void awaitMembers(String what) {
    if (members.isEmpty()) {
      world.sleep(RETRY_INTERVAL);
      throw new PortFailure.Unavailable(
          "could not " + what + ": no " + store + " member is known; " + hint);
    }
  }

  /** The members that have rejected one request. */
  private final class Refusals {
    private final String what;
    private final Set<Integer> refusing = new TreeSet<>();

    Refusals(String what) {
      this.what = what;
    }

    /**
     * Returns the failure if another member may be tried; an expired lease is known to all members.
     */
    MemberFailure orThrow(int index, MemberFailure failure) {
      if (failure.kind() == MemberFailure.Kind.REFUSED) {
        refusing.add(index);
      }
      if (failure.kind() == MemberFailure.Kind.LEASE_GONE || 2 * refusing.size() > members.size()) {
        throw new PortFailure.Refused(
            "could not " + what + ": " + store + " rejected the request: " + failure.getMessage(),
            failure);
      }
      return failure;
    }
  }

  private PortFailure.Unavailable unavailable(String what, Optional<MemberFailure> last) {
    return last.map(cause ->
            new PortFailure.Unavailable(
                "could not " + what + ": " + store + " is unavailable: " + cause.getMessage(),
                cause))
        .orElseGet(() ->
            new PortFailure.Unavailable(
                "could not " + what + ": " + store + " did not answer in time; " + hint));
  }
}
