package dev.ordeal.live.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateRunning;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PodAddressesTest {
  private final PodAddresses addresses = new PodAddresses(_ -> "postgres");

  @Test
  void a_member_is_down_from_the_report_of_its_end_until_its_next_address() {
    addresses.update(pod("old", "198.18.0.1", "Running", true));
    addresses.update(pod("old", "198.18.0.1", "Succeeded", false));
    assertThat(address()).isEqualTo(PodAddresses.NOWHERE);
    addresses.update(pod("new", null, "Pending", false));
    assertThat(address()).isEqualTo(PodAddresses.NOWHERE);

    assertThat(addresses.update(pod("new", "198.18.0.2", "Running", true))).isFalse();
    assertThat(address()).isEqualTo("198.18.0.2:5432");
  }

  @Test
  void a_container_that_restarts_is_watched_at_its_address() {
    addresses.update(pod("old", "198.18.0.1", "Running", false));

    assertThat(address()).isEqualTo("198.18.0.1:5432");
  }

  @Test
  void a_pod_that_was_removed_without_its_kubelet_may_still_run() {
    addresses.update(pod("old", "198.18.0.1", "Running", true));
    addresses.update(pod("old", "198.18.0.1", "Failed", true));
    addresses.update(pod("new", null, "Pending", false));
    assertThat(address()).isEqualTo("198.18.0.1:5432");

    assertThat(addresses.update(pod("new", "198.18.0.2", "Running", true))).isTrue();
  }

  @Test
  void members_without_a_pod_or_an_address_are_absent() {
    addresses.update(pod("new", null, "Pending", false));
    assertThat(addresses.absent(List.of("shop-1", "shop-2"))).containsExactly("shop-1", "shop-2");

    addresses.update(pod("new", "198.18.0.2", "Running", true));
    assertThat(addresses.absent(List.of("shop-1", "shop-2"))).containsExactly("shop-2");
  }

  private String address() {
    return addresses.of("shop-1", 5432);
  }

  private static Pod pod(String uid, @Nullable String address, String phase, boolean runs) {
    var state = new ContainerState();
    state.setRunning(runs ? new ContainerStateRunning() : null);
    return new PodBuilder()
        .withNewMetadata()
        .withName("shop-1")
        .withUid(uid)
        .endMetadata()
        .withNewStatus()
        .withPhase(phase)
        .withPodIP(address)
        .addNewContainerStatus()
        .withName("postgres")
        .withState(state)
        .endContainerStatus()
        .endStatus()
        .build();
  }
}
