package dev.ordeal.agent.policy.synchronous;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.SyncState;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The next safe step of quorum commit. Pure.
 *
 * <p>With voters V and quorum q in the key, and {@code ANY n (S)} in the server: a commit was
 * acknowledged by n of S, and a candidate has compared itself with q others of V. The winner has
 * every acknowledged commit if the two groups must overlap: <b>|V ∪ S| ≤ q + n</b>. While V is
 * empty only the leader itself may be promoted, so every state is safe. With {@code *} in S any
 * standby may acknowledge, also one that is not a member, so V must be empty.
 *
 * <p>That covers commits made while these names were in effect. For earlier commits see {@link
 * Quorum#keepsWhatWasCommitted}.
 *
 * <p>WAL senders reload one by one, so the smaller n can apply to the old and the new S together.
 * The names therefore change only within V, and no voter leaves until all senders have reloaded.
 *
 * <p>Every change takes at most three steps: a key that is valid for both the present and the
 * future names, the names, the final key. Steps that the invariant does not need are skipped. Only
 * the last one may have to wait until standbys have caught up, so a standby that never does delays
 * no commit that others can acknowledge.
 *
 * <p>Voters are not kept across a promotion: the remaining standbys may lack earlier commits, and
 * the former leader could win with diverged WAL. See {@code model/synchronous.pml}.
 */
final class QuorumSteps {
  private static final String ANY_STANDBY = "*";

  private QuorumSteps() {}

  /** One state of the key and the server's parameter. */
  record Quorum(Set<String> voters, int quorum, Set<String> names, int count) {
    Quorum {
      voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
      names = Collections.unmodifiableSortedSet(new TreeSet<>(names));
    }

    /** The invariant. */
    boolean isSafe() {
      return voters.isEmpty()
          || (!names.contains(ANY_STANDBY) && union(voters, names).size() <= quorum + count);
    }

    /** Whether it is safe also while some WAL senders have other names that the key covers. */
    boolean coversNames() {
      return isSafe() && (voters.isEmpty() || voters.containsAll(names));
    }

    /**
     * Whether the winner under the new key has every commit from before the present names. Either
     * each group of the new size contains one that was large enough until now: V ⊆ V' and q' - q ≥
     * |V' - V|; or it contains a member that has all these commits: |V' - C| ≤ q'.
     *
     * @param confirmed standbys that have everything committed before the present names took effect
     */
    boolean keepsWhatWasCommitted(Set<String> newVoters, int newQuorum, Set<String> confirmed) {
      boolean asBefore =
          !voters.isEmpty()
              && newVoters.containsAll(voters)
              && newQuorum - quorum >= without(newVoters, voters).size();
      return asBefore || without(newVoters, confirmed).size() <= newQuorum;
    }

    /** Whether the new key differs from the present one and is safe to write now. */
    boolean mayHaveKey(Set<String> newVoters, int newQuorum, Set<String> confirmed) {
      return !(voters.equals(newVoters) && quorum == newQuorum)
          && withKey(newVoters, newQuorum).coversNames()
          && keepsWhatWasCommitted(newVoters, newQuorum, confirmed);
    }

    Quorum withKey(Set<String> newVoters, int newQuorum) {
      return new Quorum(newVoters, newQuorum, names, count);
    }

    Quorum withNames(Set<String> newNames, int newCount) {
      return new Quorum(voters, quorum, newNames, newCount);
    }
  }

  /** The next write: the key or the names. */
  sealed interface Step {
    record Key(Set<String> voters, int quorum) implements Step {}

    record Names(Set<String> names, int count) implements Step {}

    /** The target state is reached, or a standby has to catch up first. */
    record Nothing() implements Step {}
  }

  /**
   * The next step from {@code now} to a state in which all of {@code wanted} vote and each commit
   * waits for {@code count} of them.
   *
   * @param confirmed standbys that have everything committed before the present names took effect
   */
  static Step step(Quorum now, Set<String> wanted, int count, Set<String> confirmed) {
    if (!now.isSafe()) {
      return new Step.Key(Set.of(), 0);
    }
    int quorum = wanted.isEmpty() ? 0 : wanted.size() - count;
    if (now.mayHaveKey(wanted, quorum, confirmed)) {
      return new Step.Key(wanted, quorum);
    }
    if (now.names().equals(wanted) && now.count() == count) {
      return new Step.Nothing();
    }
    if (now.coversNames() && now.withNames(wanted, count).coversNames()) {
      return new Step.Names(wanted, count);
    }
    Set<String> both = union(union(now.voters(), now.names()), wanted);
    int joining = both.size() - now.voters().size();
    return new Step.Key(both, Math.max(now.quorum() + joining, both.size() - count));
  }

  static List<Action> next(Observation seen) {
    SyncState sync = seen.store().sync();
    SynchronousNames names = SynchronousNames.parse(seen.server().replication().synchronousNames());
    Set<String> wanted = new TreeSet<>();
    SynchronousCandidates.of(seen).forEach(candidate -> wanted.add(candidate.member().name()));
    int count = Math.min(Math.max(1, seen.settings().synchronous().nodeCount()), wanted.size());
    Quorum now =
        new Quorum(
            sync.standbys(),
            sync.quorum(),
            new TreeSet<>(names.names()),
            names.any() ? names.count() : 0);
    return switch (step(now, wanted, count, SynchronousSteps.confirmed(seen))) {
      case Step.Nothing() -> strictly(seen, names, wanted);
      case Step.Key(var voters, int quorum) ->
          List.of(
              new Action.WriteSync(
                  SyncState.of(seen.me(), voters, quorum, seen.store().sync().revision())),
              new Action.WakeUp());
      case Step.Names(var standbys, int needed) -> names(seen, standbys, needed);
    };
  }

  private static List<Action> names(Observation seen, Set<String> names, int count) {
    SynchronousNames wanted =
        names.isEmpty() && seen.settings().synchronous().strict()
            ? SynchronousNames.allStandbys(true)
            : SynchronousNames.anyOf(count, names);
    return wanted.toString().equals(seen.server().replication().synchronousNames())
        ? List.of()
        : List.of(new Action.SetSynchronousNames(wanted.toString()), new Action.WakeUp());
  }

  private static List<Action> strictly(
      Observation seen, SynchronousNames names, Set<String> wanted) {
    return wanted.isEmpty() && seen.settings().synchronous().strict() && !names.isAllStandbys()
        ? names(seen, wanted, 0)
        : List.of();
  }

  private static Set<String> without(Set<String> some, Set<String> others) {
    Set<String> rest = new TreeSet<>(some);
    rest.removeAll(others);
    return rest;
  }

  private static Set<String> union(Set<String> one, Set<String> other) {
    Set<String> union = new TreeSet<>(one);
    union.addAll(other);
    return union;
  }
}
