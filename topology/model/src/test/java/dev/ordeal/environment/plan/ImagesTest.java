package dev.ordeal.environment.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problems;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ImagesTest {
  private static final Images OWN = new Images(new TreeMap<>(), Versions.USUAL);

  @Test
  void two_plans_in_one_process_can_have_different_images() {
    EnvironmentPlan own = Plans.threeNodes().withImages(OWN);
    EnvironmentPlan custom = own.withImages(OWN.with("postgres", "example/patroni:16"));
    assertThat(own.images().node(AgentPlan.Kind.PATRONI)).isEqualTo("ordeal/postgres:local");
    assertThat(custom.images().node(AgentPlan.Kind.PATRONI)).isEqualTo("example/patroni:16");
    assertThat(custom.images().store(StoreKind.ETCD)).isEqualTo("ordeal/etcd:local");
    // A running environment is reused only for an equal plan.
    assertThat(custom).isNotEqualTo(own);
  }

  @Test
  void changes_of_a_plan_keep_its_images() {
    Images images = OWN.with("etcd", "example/etcd:3.6");
    EnvironmentPlan plan = Plans.threeNodes().withImages(images).withSkewableClocks();
    var problems = new Problems();
    var changes =
        LocatedYaml.read("changes", "{ based-on: test, nodes: 4 }", problems).orElseThrow();
    assertThat(EnvironmentReader.changed(plan, changes, problems).orElseThrow().images())
        .isEqualTo(images);
  }

  @Test
  void system_properties_are_read_once_when_the_plan_is_made() {
    EnvironmentPlan plan;
    System.setProperty("ordeal.image.unused", "example/unused");
    try {
      plan = Plans.read("test", "nodes: 3");
    } finally {
      System.clearProperty("ordeal.image.unused");
    }
    assertThat(plan.images().custom()).containsEntry("unused", "example/unused");
  }

  @Test
  void the_setup_is_needed_unless_all_of_its_images_are_custom() {
    Images most = OWN.with("toxiproxy", "a").with("haproxy", "b").with("postgres", "c");
    assertThat(most.needSetup(StoreKind.ETCD)).isTrue();
    assertThat(most.with("etcd", "d").needSetup(StoreKind.ETCD)).isFalse();
  }
}
