package dev.ordeal.agent.policy.synchronous;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * One state of the key {@code sync} and of {@code synchronous_standby_names}, and the next safe
 * step from it. Synchronous mode is the case in which commits wait for all names. Pure; see {@code
 * model/synchronous.pml}.
 *
 * <p>With voters V and quorum q in the key, and commits that wait for n of S: a candidate has
 * compared itself with q others of V. The winner has every acknowledged commit if the two groups
 * must overlap: <b>|V ∪ S| ≤ q + n</b>. While V is empty only the leader itself may be promoted, so
 * every state is safe. That covers commits made while these names were in effect. For earlier
 * commits see {@link #keepsWhatWasCommitted}.
 *
 * <p>WAL senders reload one by one, so the smaller n can apply to the old and the new S together.
 * The names therefore change only within V, and no voter leaves until all senders have reloaded.
 *
 * <p>Every change takes at most three steps: a key that is valid for both the present and the
 * future names, the names, the final key. Steps that the invariant does not need are skipped. Only
 * the last one may have to wait until standbys have caught up, so a standby that never does delays
 * no commit that others can acknowledge.
 *
 * @param names members, and any other name as it is written; none with a positive {@code count} if
 *     commits wait and nothing can confirm them
 */
record Quorum(Set<String> voters, int quorum, Set<String> names, int count) {
  private static final String ANY_CLIENT = "*";

  Quorum {
    voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
    names = Collections.unmodifiableSortedSet(new TreeSet<>(names));
  }

  /** The next write: the key or the names. */
  sealed interface Step {
    Step EMPTY_KEY = new Key(Set.of(), 0);

    record Key(Set<String> voters, int quorum) implements Step {}

    record Names(Set<String> names, int count) implements Step {}

    /** The target state is reached, or a standby has to catch up first. */
    record Nothing() implements Step {}
  }

  /**
   * The next step to a state in which all of {@code wanted} vote and each commit waits for {@code
   * needed} of them.
   *
   * @param confirmed standbys that have everything committed before the present names took effect
   */
  Step step(Set<String> wanted, int needed, Set<String> confirmed) {
    int finalQuorum = wanted.size() - needed;
    return isSafe() && mayHaveKey(wanted, finalQuorum, confirmed)
        ? new Step.Key(wanted, finalQuorum)
        : stepToNames(wanted, needed);
  }

  /** As {@link #step}, but no voter leaves the key. */
  Step stepToNames(Set<String> wanted, int needed) {
    if (!isSafe()) {
      return Step.EMPTY_KEY;
    }
    if (names.equals(wanted) && count == needed) {
      return new Step.Nothing();
    }
    return coversNames() && withNames(wanted, needed).coversNames()
        ? new Step.Names(wanted, needed)
        : keyForBoth(wanted, needed);
  }

  /** The key with these voters that is valid for both the present names and the wanted ones. */
  Step.Key keyForBoth(Set<String> wanted, int needed) {
    Set<String> both = union(union(voters, names), wanted);
    int joining = both.size() - voters.size();
    int least = Math.min(blocksCommits() ? needed : count, needed);
    return new Step.Key(both, Math.max(quorum + joining, both.size() - least));
  }

  /** The invariant. */
  boolean isSafe() {
    return voters.isEmpty()
        || blocksCommits()
        || (!names.contains(ANY_CLIENT) && union(voters, names).size() <= quorum + count);
  }

  /** Whether every commit waits, and only for clients that are named. */
  boolean waitsForNames() {
    return count > 0 && !names.contains(ANY_CLIENT);
  }

  private boolean blocksCommits() {
    return names.isEmpty() && count > 0;
  }

  /** Whether it is safe also while some WAL senders have other names that the key covers. */
  boolean coversNames() {
    return isSafe() && (voters.isEmpty() || voters.containsAll(names));
  }

  /**
   * Whether the winner under the new key has every commit from before the present names. Either
   * each group of the new size contains one that was large enough until now: V ⊆ V' and q' - q ≥
   * |V' - V|; or it contains a member that has all these commits: |V' - C| ≤ q'.
   */
  boolean keepsWhatWasCommitted(Set<String> newVoters, int newQuorum, Set<String> confirmed) {
    boolean asBefore =
        !voters.isEmpty()
            && newVoters.containsAll(voters)
            && newQuorum - quorum >= without(newVoters, voters).size();
    return asBefore || without(newVoters, confirmed).size() <= newQuorum;
  }

  /** Whether the new key differs from the present one and is safe to write now. */
  private boolean mayHaveKey(Set<String> newVoters, int newQuorum, Set<String> confirmed) {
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
