package dev.ordeal.environment.steady;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.running.Probes.ServerView;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.NodeName;
import dev.ordeal.names.Role;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** node1 leads, node2 streams from it, and node3 from node2; each test changes something. */
class ReplicationTreeTest {
  private static final NodeName NODE1 = new NodeName("node1");
  private static final NodeName NODE2 = new NodeName("node2");
  private static final NodeName NODE3 = new NodeName("node3");
  private static final ServerView SILENT =
      new ServerView(Reach.SILENT, Optional.empty(), Optional.empty(), Optional.empty(), false);

  private final Map<NodeName, List<String>> senders =
      new TreeMap<>(Map.of(NODE1, List.of("node2", "pg_basebackup"), NODE2, List.of("node3")));
  private final Map<NodeName, ServerView> views =
      new TreeMap<>(
          Map.of(
              NODE1, view(Role.PRIMARY, 2),
              NODE2, view(Role.REPLICA, 2),
              NODE3, view(Role.REPLICA, 2)));

  private static ServerView view(Role role, int timeline) {
    return new ServerView(
        Reach.ANSWERED,
        Optional.of(role),
        Optional.of(timeline),
        Optional.empty(),
        role == Role.REPLICA);
  }

  private Optional<ReplicationTree> tree() {
    return ReplicationTree.of(
        NODE1,
        List.of(NODE1, NODE2, NODE3),
        node -> Optional.ofNullable(senders.get(node)),
        node -> views.getOrDefault(node, SILENT));
  }

  @Test
  void a_cascading_standby_streams() {
    assertThat(tree()).contains(new ReplicationTree(List.of(NODE2, NODE3), List.of()));
  }

  @Test
  void a_cascade_that_is_cut_off_from_the_leader_does_not() {
    senders.put(NODE1, List.of());

    assertThat(tree()).contains(new ReplicationTree(List.of(), List.of()));
  }

  @Test
  void a_standby_on_an_old_timeline_does_not() {
    views.put(NODE3, view(Role.REPLICA, 1));

    assertThat(tree()).contains(new ReplicationTree(List.of(NODE2), List.of()));
  }

  @Test
  void a_listed_standby_that_does_not_answer_is_unknown() {
    views.remove(NODE3);

    assertThat(tree()).contains(new ReplicationTree(List.of(NODE2), List.of(NODE3)));
  }

  @Test
  void without_the_timeline_of_the_leader_nothing_is_known() {
    views.remove(NODE1);

    assertThat(tree()).isEmpty();
  }

  @Test
  void a_standby_that_hides_its_status_is_unknown_until_it_reaches_the_leader() {
    views.put(NODE1, at(Role.PRIMARY, Optional.of(2), "0/5000000"));
    views.put(NODE3, at(Role.REPLICA, Optional.empty(), "0/4000000"));
    assertThat(tree()).contains(new ReplicationTree(List.of(NODE2), List.of(NODE3)));

    views.put(NODE3, at(Role.REPLICA, Optional.empty(), "0/5000000"));
    assertThat(tree()).contains(new ReplicationTree(List.of(NODE2, NODE3), List.of()));
  }

  private static ServerView at(Role role, Optional<Integer> timeline, String lsn) {
    return new ServerView(
        Reach.ANSWERED,
        Optional.of(role),
        timeline,
        Optional.of(Lsn.parse(lsn)),
        role == Role.REPLICA);
  }
}
