package dev.ordeal.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TargetTextTest {
  private static final String FORTH = "link node1->node2:5432";
  private static final String BACK = "link node2->node1:5432";

  @Test
  void two_targets_are_named() {
    assertThat(TargetText.brief(List.of("node1"))).isEqualTo("node1");
    assertThat(TargetText.brief(List.of(FORTH, BACK))).isEqualTo(FORTH + ", " + BACK);
  }

  @Test
  void many_links_are_counted_with_their_common_members() {
    assertThat(TargetText.brief(List.of(FORTH, BACK, "link node2->etcd1:2379")))
        .isEqualTo("3 links of node2");
    assertThat(TargetText.brief(List.of(FORTH, BACK, "link node1->node2:8008")))
        .isEqualTo("3 links of node1 and node2");
    assertThat(TargetText.brief(List.of(FORTH, BACK, "link proxy->node3:8008")))
        .isEqualTo("3 links between 4 members");
  }

  @Test
  void of_many_other_targets_two_are_named() {
    assertThat(TargetText.brief(List.of("etcd1", "etcd2", "etcd3", "etcd4")))
        .isEqualTo("etcd1, etcd2 and 2 more");
  }
}
