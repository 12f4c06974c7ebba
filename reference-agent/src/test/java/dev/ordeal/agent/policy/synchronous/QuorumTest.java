package dev.ordeal.agent.policy.synchronous;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.synchronous.Quorum.Step;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Every path from every safe state, including states that a crashed agent leaves. */
class QuorumTest {
  private static final List<String> NODES = List.of("a", "b", "c", "d");
  private static final Set<String> ALL = Set.copyOf(NODES);

  private static List<Set<String>> subsets() {
    List<Set<String>> subsets = new ArrayList<>();
    for (int bits = 0; bits < 1 << NODES.size(); bits++) {
      Set<String> subset = new TreeSet<>();
      for (int i = 0; i < NODES.size(); i++) {
        if ((bits & 1 << i) != 0) {
          subset.add(NODES.get(i));
        }
      }
      subsets.add(subset);
    }
    return subsets;
  }

  private static Quorum after(Quorum now, Step step) {
    return switch (step) {
      case Step.Key(var voters, int quorum) -> now.withKey(voters, quorum);
      case Step.Names(var names, int count) -> now.withNames(names, count);
      case Step.Nothing() -> now;
    };
  }

  private static Set<Quorum> steadyStates() {
    Set<Quorum> states = new LinkedHashSet<>();
    for (Set<String> set : subsets()) {
      for (int count = set.isEmpty() ? 0 : 1; count <= set.size(); count++) {
        states.add(new Quorum(set, set.isEmpty() ? 0 : set.size() - count, set, count));
      }
    }
    return states;
  }

  /**
   * The wanted state may change after every step. All reachable states are safe, and from each of
   * them at most three steps lead to the wanted state. If no standby catches up, the names at least
   * reach it, so that commits wait for standbys that can answer.
   */
  @Test
  void every_step_is_safe_and_three_are_enough() {
    Set<Quorum> known = new LinkedHashSet<>(steadyStates());
    List<Quorum> open = new ArrayList<>(known);
    int looked = 0;
    while (!open.isEmpty()) {
      Quorum now = open.removeLast();
      for (Set<String> wanted : subsets()) {
        for (int count = wanted.isEmpty() ? 0 : 1; count <= wanted.size(); count++) {
          looked++;
          assertThat(now.coversNames()).as("%s", now).isTrue();
          for (Set<String> confirmed : List.of(ALL, Set.<String>of())) {
            Quorum next = after(now, now.step(wanted, count, confirmed));
            if (known.add(next)) {
              open.add(next);
            }
          }
          reaches(now, wanted, count);
        }
      }
    }
    assertThat(looked).isGreaterThan(5_000);
  }

  private static void reaches(Quorum from, Set<String> wanted, int count) {
    int quorum = wanted.isEmpty() ? 0 : wanted.size() - count;
    assertThat(afterThree(from, wanted, count, ALL))
        .as("from %s to %s of %s", from, count, wanted)
        .isEqualTo(new Quorum(wanted, quorum, wanted, count));
    Quorum unconfirmed = afterThree(from, wanted, count, Set.of());
    assertThat(unconfirmed.withKey(Set.of(), 0))
        .as("from %s to %s of %s while no standby catches up", from, count, wanted)
        .isEqualTo(new Quorum(Set.of(), 0, wanted, count));
  }

  private static Quorum afterThree(
      Quorum from, Set<String> wanted, int count, Set<String> confirmed) {
    Quorum now = from;
    for (int steps = 0; steps < 3; steps++) {
      now = after(now, now.step(wanted, count, confirmed));
    }
    return now;
  }

  /** Until the WAL sender of b has reloaded, its confirmation alone could release a commit. */
  @Test
  void a_voter_stays_until_the_names_without_it_are_in_effect() {
    Set<String> both = Set.of("a", "b");
    assertThat(afterThree(new Quorum(both, 0, both, 2), Set.of("a"), 1, ALL).voters())
        .containsExactly("a");
    assertThat(new Quorum(both, 0, both, 2).step(Set.of("a"), 1, ALL))
        .isEqualTo(new Step.Key(both, 1));
  }
}
