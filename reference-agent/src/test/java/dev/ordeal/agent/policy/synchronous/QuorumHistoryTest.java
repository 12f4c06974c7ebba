package dev.ordeal.agent.policy.synchronous;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.synchronous.Quorum.Step;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Explores every history of three standbys: acknowledged commits, standbys catching up, changes of
 * the wanted state, and the agent's steps, in every order. No candidate that lacks any commit may
 * win.
 */
final class QuorumHistoryTest {
  private static final List<Set<String>> SUBSETS = subsets();
  private static final int MOST_COMMITS = 3;

  private static List<Set<String>> subsets() {
    List<Set<String>> subsets = new ArrayList<>();
    for (int bits = 0; bits < 8; bits++) {
      Set<String> subset = new TreeSet<>();
      for (int i = 0; i < 3; i++) {
        if ((bits & 1 << i) != 0) {
          subset.add(List.of("a", "b", "c").get(i));
        }
      }
      subsets.add(subset);
    }
    return subsets;
  }

  /**
   * @param confirmed standbys that have caught up since the names took effect
   * @param holders for every commit the standbys that have it; commits with the same holders count
   *     once
   */
  private record Past(Quorum now, Set<String> confirmed, Set<Set<String>> holders) {
    List<Past> next() {
      List<Past> next = new ArrayList<>();
      for (Set<String> acknowledging : SUBSETS) {
        if (holders.size() < MOST_COMMITS
            && acknowledging.size() == now.count()
            && now.names().containsAll(acknowledging)) {
          Set<Set<String>> more = new LinkedHashSet<>(holders);
          more.add(acknowledging);
          next.add(new Past(now, confirmed, more));
        }
      }
      for (String standby : now.names()) {
        next.add(caughtUp(standby));
      }
      for (Set<String> wanted : SUBSETS) {
        for (int count = wanted.isEmpty() ? 0 : 1; count <= wanted.size(); count++) {
          next.add(after(now.step(wanted, count, confirmed)));
        }
      }
      return next;
    }

    private Past caughtUp(String standby) {
      Set<Set<String>> held = new LinkedHashSet<>();
      for (Set<String> commit : holders) {
        held.add(with(commit, standby));
      }
      return new Past(now, with(confirmed, standby), held);
    }

    private Past after(Step step) {
      return switch (step) {
        case Step.Key(var voters, int quorum) ->
            new Past(now.withKey(voters, quorum), confirmed, holders);
        case Step.Names(var names, int count) ->
            new Past(now.withNames(names, count), Set.of(), holders);
        case Step.Nothing() -> this;
      };
    }

    /** A candidate wins with {@code quorum} other voters that are not ahead of it. */
    boolean losesNothing() {
      return holders.stream()
          .allMatch(commit -> {
            Set<String> lacking = new TreeSet<>(now.voters());
            lacking.removeAll(commit);
            return lacking.size() <= now.quorum();
          });
    }
  }

  private static Set<String> with(Set<String> some, String another) {
    Set<String> all = new TreeSet<>(some);
    all.add(another);
    return all;
  }

  @Test
  void every_possible_winner_has_all_commits() {
    var begin = new Past(new Quorum(Set.of(), 0, Set.of(), 0), Set.of(), Set.of());
    Set<Past> known = new LinkedHashSet<>(List.of(begin));
    List<Past> open = new ArrayList<>(known);
    while (!open.isEmpty()) {
      Past now = open.removeLast();
      assertThat(now.losesNothing()).as("%s", now).isTrue();
      for (Past next : now.next()) {
        if (known.add(next)) {
          open.add(next);
        }
      }
    }
    assertThat(known).hasSizeGreaterThan(1_000);
  }

  /**
   * One of two standbys is absent, and commits wait for the other, which lags: it must not win
   * alone.
   */
  @Test
  void the_vote_of_a_standby_is_needed_until_the_others_have_what_it_had() {
    var now = new Quorum(Set.of("a", "c"), 1, Set.of("a"), 1);
    assertThat(now.step(Set.of("a"), 1, Set.of())).isEqualTo(new Step.Nothing());
    assertThat(now.step(Set.of("a"), 1, Set.of("a"))).isEqualTo(new Step.Key(Set.of("a"), 0));
  }

  /** The only standby never catches up, and another one has joined. */
  @Test
  void commits_do_not_wait_for_a_standby_that_never_catches_up() {
    var now = new Quorum(Set.of(), 0, Set.of("a"), 1);
    assertThat(now.step(Set.of("a", "c"), 1, Set.of()))
        .isEqualTo(new Step.Names(Set.of("a", "c"), 1));
  }

  @Test
  void a_new_voter_needs_no_confirmation_if_the_quorum_grows_by_one() {
    var now = new Quorum(Set.of("a"), 0, Set.of("a"), 1);
    assertThat(now.keepsWhatWasCommitted(Set.of("a", "c"), 1, Set.of())).isTrue();
    assertThat(now.keepsWhatWasCommitted(Set.of("a", "c"), 0, Set.of())).isFalse();
  }
}
